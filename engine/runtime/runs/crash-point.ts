/** A crash point for tests: kills this process with SIGKILL if `PHAT_CRASH_AFTER` names this event. Tests use it to check recovery. */
export function crashAfter(event: string): void {
  if (process.env.PHAT_CRASH_AFTER === event) process.kill(process.pid, 'SIGKILL')
}
