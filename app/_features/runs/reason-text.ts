/** Capitalises a run’s reason, unless it starts with an identifier such as `upkeepNeeded` or `totalSupply()`. */
export const capitaliseReason = (reason: string): string =>
  reason.replace(/^[a-z](?=[a-z]*(?:[,:]? (?![=≠<>≤≥])|\.?$))/, (letter) => letter.toUpperCase())

/** Whether a reason only names the recipient of a message, which the run’s result names too. */
export function repeatsResult(reason: string, result = ''): boolean {
  const [, recipient] = /^Sent to (\S+)\.$/.exec(reason) ?? []
  return recipient !== undefined && result.endsWith(` to ${recipient}`)
}
