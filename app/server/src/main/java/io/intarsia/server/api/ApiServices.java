package io.intarsia.server.api;

import io.intarsia.server.http.Entrance;
import io.intarsia.server.job.Jobs;
import io.intarsia.server.upload.Uploads;

public record ApiServices(Entrance entrance, Jobs jobs, Uploads uploads) {}
