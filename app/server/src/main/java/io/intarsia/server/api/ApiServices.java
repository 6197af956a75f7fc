package io.intarsia.server.api;

import io.intarsia.server.http.Entrance;
import io.intarsia.server.job.Jobs;
import io.intarsia.server.upload.Uploads;

/** The services that API endpoints use. */
public record ApiServices(Entrance entrance, Jobs jobs, Uploads uploads) {}
