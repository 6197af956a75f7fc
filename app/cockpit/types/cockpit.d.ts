// The part of Cockpit's API that the page uses. Declare only what the Cockpit Guide documents, and what Cockpit 287 has.

interface CockpitError {
  message: string;
  problem: string | null;
  exit_status: number | null;
}

interface CockpitProcess extends PromiseLike<string> {
  input(data: string): CockpitProcess;
  stream(handler: (data: string) => void): CockpitProcess;
  catch(handler: (error: CockpitError, output?: string) => void): unknown;
  close(problem: string): void;
}

declare const cockpit: {
  readonly hidden: boolean;
  readonly transport: { readonly host: string; readonly csrf_token: string };
  readonly location: {
    readonly path: string[];
    readonly options: Record<string, string | string[]>;
    go(path: string[]): void;
    replace(path: string[]): void;
  };
  addEventListener(event: 'locationchanged' | 'visibilitychange', handler: () => void): void;
  format_bytes(bytes: number): string;
  jump(path: string): void;
  permission(options: { admin: true }): {
    readonly allowed: boolean | null;
    addEventListener(event: 'changed', handler: () => void): void;
  };
  spawn(words: string[], options: { superuser: 'require'; err: 'message'; directory: string }): CockpitProcess;
};
