package io.intarsia.server.api;

import java.io.IOException;

/** Serves the OpenAPI 3.1 description of {@link Routes}. */
final class OpenApiEndpoint implements Endpoint {

  @Override
  public void answer(ApiRequest request) throws IOException {
    request.enter(false, (_, _) -> JobDocument.send(request, 200, OpenApi.document()));
  }

  @Override
  public Description describe() {
    return Description.of("Describes this API in OpenAPI 3.1 format.", null);
  }
}
