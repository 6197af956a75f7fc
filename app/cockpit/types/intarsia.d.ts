// The parts of the program's JSON output that the page uses; see docs/reference/json.md.

type Settings = Record<string, string | boolean | string[]>;

/** `nightly --status` */
interface HostStatus {
  config: string;
  problems: string[];
  warnings?: string[];
  settings: Settings;
  next: string | null;
  store: {
    state: 'ready' | 'new' | 'unavailable';
    encrypted: boolean;
    freeBytes: number | null;
    totalBytes: number | null;
    /** The estimated date. */
    fullDate: string | null;
    low: boolean;
  };
  recovery?: Recovery;
  storeArguments: string[];
  connect: string;
  lastRun?: { state: string; started: string };
  steps: string[];
  runs: JobRun[];
  copies: OffsiteCopy[];
  notices: Notice[];
  vms: Vm[];
}

interface JobRun {
  state: string;
  started: string;
  updated: string;
  failures: string[];
}

interface OffsiteCopy {
  kind: 'mirror' | 'push';
  destination: string;
  updated: string | null;
  overdue: boolean;
  contentsKnown: boolean;
  error: string | null;
}

/** A problem or warning that has a remedy. */
/** `nightly --dry-run` */
interface JobPlan {
  errors: string[];
  inherited?: { ids: string[]; changes: RetentionChange[] };
}

interface RetentionChange {
  subject: string;
  before: string;
  after: string;
  /** Missing for a destination. */
  removed?: { version: string; time: string }[];
}

interface Notice {
  message: string;
  actions: Remedy[];
}

interface Remedy {
  action: string;
  label: string;
  arguments: string[];
}

interface Recovery {
  mirror: string;
  downloaded: boolean;
  arguments: string[];
}

interface Vm {
  vm: string;
  uuid: string;
  defined: boolean;
  running: boolean;
  skip: boolean;
  host: string | null;
  state: string;
  goodTime: string | null;
  error: string | null;
  warnings?: string[];
  gaps?: Gap[];
  stage: 'active' | 'skipped' | 'elsewhere' | 'deleted' | 'retired' | 'unknown';
  attention: boolean;
  advice: string | null;
  actions: Remedy[];
  pointCount: number;
  /** Empty with `--brief`, as is `deleted`. */
  points: RestorePoint[];
  deleted: RestorePoint[];
}

interface Gap {
  reason: string;
  acceptance: string;
}

interface RestorePoint {
  version: string;
  time: string;
  message: string;
  comment: string;
  consistency: 'frozen' | 'crash' | 'off' | null;
  virtualBytes: number;
  storedBytes: number;
  protected: boolean;
  manual?: boolean;
  offsite: string[];
  removed: string | null;
  damaged: boolean;
  safety: boolean;
}

/** `nightly --set` */
interface SaveResult {
  recoveryKey: string | null;
  ssh: SshDestination[];
  warnings?: string[];
}

interface SshDestination {
  destination: string;
  /** The host key, if it has not been accepted yet. */
  fingerprint: string | null;
  error: string | null;
  init: string;
  authorizedKeys: string | null;
}

/** `nightly --test` */
interface Check {
  check: string;
  status: string;
  message: string;
  remedy: string | null;
}

/** `restore --dry-run` */
interface RestorePlan {
  refusal: null;
  replace: boolean;
  vm: string;
  disks: { shared?: boolean }[];
  suggestedDirectory?: string;
  plan: string[];
  warnings?: string[];
}

/** `--progress json` */
interface ProgressLine {
  type: 'progress';
  vm: string | null;
  step: string;
  doneBytes: number;
  totalBytes: number | null;
}

interface MessageLine {
  type: 'info' | 'warning' | 'error';
  message: string;
  summary?: boolean;
}
