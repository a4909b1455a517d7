/** The releases that changed brick versions in place. `withRulesOf` gives a brick as each of them ran it. This list never grows. */
const RELEASES_WITH_OWN_RULES = /** @type {const} */ (['bcccaf7', 'ea396256', '48f47810', '50df2656'])

/** @param {string} name @returns {name is typeof RELEASES_WITH_OWN_RULES[number]} */
export const hasOwnRules = (name) => RELEASES_WITH_OWN_RULES.some((release) => release === name)
