"""The CPU time of the processes that the benchmark has started."""
import os
import resource
import time
from pathlib import Path


def cpu_seconds() -> float:
    """Of this process's children, whether they have ended or not. That excludes PostgreSQL."""
    ended = resource.getrusage(resource.RUSAGE_CHILDREN)
    return ended.ru_utime + ended.ru_stime + sum(map(_tree_seconds, _children(os.getpid())))


def await_idle_servers() -> None:
    """A new server indexes the store and compiles its code, which would slow down the first rows."""
    while True:
        before = cpu_seconds()
        time.sleep(0.5)
        if cpu_seconds() - before < 0.02:
            return


def _children(pid: int) -> list[int]:
    return [int(child) for child in Path(f"/proc/{pid}/task/{pid}/children").read_text().split()]


def _tree_seconds(pid: int) -> float:
    try:
        ticks = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[13:15]
        own = time.clock_gettime(~pid << 3 | 2)  # the clock that clock_getcpuclockid(3) returns
        return own + sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK") + sum(map(_tree_seconds, _children(pid)))
    except OSError:  # it has just ended
        return 0
