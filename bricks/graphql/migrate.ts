import type { Migrate } from '../kit'

/** Versions 1 and 2 ran with these examples. */
const EXAMPLES = { url: 'https://market.demo.invalid/graphql', query: 'query Pool($id: ID!) {\n  pool(id: $id) {\n    token0Price\n  }\n}' }

export const migrate: Migrate = ({ version, settings: stored }) => {
  const settings = version <= 2 ? { ...EXAMPLES, ...stored } : stored
  // Versions 1 and 2 accepted some partial lists, and versions 2 and 3 refused an error field that holds only empty values.
  if (version > 3 || stored.onFailure !== 'value') return { verdict: 'same', settings }
  return {
    verdict: 'corrected',
    change: 'It now refuses and accepts other responses, so the fallback value may apply in other runs.',
    settings,
  }
}
