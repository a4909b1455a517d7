/** The releases that changed brick versions in place. `withRulesOf` gives a brick as each of them ran it. This list never grows. */
const RELEASES_WITH_OWN_RULES = /** @type {const} */ (['bcccaf7', 'ea396256', '48f47810', '50df2656'])

/** @param {string} name @returns {name is typeof RELEASES_WITH_OWN_RULES[number]} */
export const hasOwnRules = (name) => RELEASES_WITH_OWN_RULES.some((release) => release === name)

/**
 * Whether a release is compared on a method. Evidence replays only `execute`, and 50df2656 pins the other methods.
 * @param {string} name @param {string} method
 */
export const comparesMethod = (name, method) => method === 'execute' || name === '50df2656' || !hasOwnRules(name)

/**
 * Whether a release is compared on an input, given its own results. The README lists the reasons.
 * @param {string} name @param {import('./run-input.mjs').Input} input @param {import('./values.mjs').Stored[]} results
 */
export function comparesRun(name, { calls, replies = [] }, results) {
  if (name !== 'bcccaf7' && name !== 'ea396256') return true
  const hasNul = results.some((result) => result.throws?.of?.message?.includes('\0'))
  const isRejected = results.some((result) => result.throws?.of?.code === 'webhook_payload')
  const hasSunset = replies.some(([, , reply]) => reply?.headers?.sunset !== undefined)
  const hasIntegerKey = /\\"\d+\\":/.test(JSON.stringify(calls))
  return !hasNul && !isRejected && !hasSunset && !(name === 'bcccaf7' && hasIntegerKey)
}
