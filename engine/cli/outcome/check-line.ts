/** Formats the result of a check. `isUndecided` says that a check which has not passed has found no difference either. */
export function checkLine({ ok, title, detail }: { ok: boolean; title: string; detail: string }, isUndecided: boolean): string {
  const failure = isUndecided ? 'STOP' : 'DIFF'
  return `${ok ? 'ok  ' : failure}  ${title}: ${detail}`
}
