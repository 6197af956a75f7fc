package io.intarsia.server.api;

import java.io.IOException;

interface Endpoint {
  void answer(ApiRequest request) throws IOException;

  /** Describes the route for the OpenAPI document. */
  Description describe();
}
