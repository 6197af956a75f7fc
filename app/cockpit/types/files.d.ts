// The JSON output that the file browser uses; see docs/reference/json.md.

/** `ls` and `search` */
interface ListedFile {
  path: string;
  pathBytes?: string;
  partition?: string;
  guestPath?: string;
  guestPathBytes?: string;
  type: string;
  size: number;
  mtime: string;
  target: string | null;
  targetBytes?: string;
  unreadable?: string;
  mountProblem?: string;
  notExamined?: string[];
}

/** `show` */
interface VersionDetails {
  disks: { name: string; target: string | null; partitions: Partition[] }[];
  warnings?: string[];
}

interface Partition {
  name: string;
  length: number;
  root: boolean;
  problem: string | null;
  filesystem: string | null;
  filesystemLabel?: string | null;
  understood?: boolean;
}
