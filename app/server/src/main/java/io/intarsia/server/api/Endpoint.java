package io.intarsia.server.api;

import java.io.IOException;

/** What happens at an address of the API. */
interface Endpoint {
  void answer(ApiRequest request) throws IOException;

  /** Says it to those who write clients. */
  Description describe();
}
