import type { Hex } from 'viem'
import type { Incident } from '../../interfaces'
import type { HeldAt } from '../../protocol/health/held-values'

/**
 * Returns an incident for each held value. Each has a subject of its own, so that no other problem hides it or ends it. It has no fix to apply,
 * because that would deploy the workflow’s other edits too; the deployment’s page offers the acceptance instead.
 */
export const holdIncidentsOf = (deploymentId: Hex, held: readonly HeldAt[] = []): Incident[] =>
  held.map(({ node, value, reference, sinceMs, releaseMs, acceptance }) => {
    const release =
      releaseMs === null ? 'until you accept it' : `until you accept it, or until ${new Date(releaseMs).toISOString()} if it lasts`
    const settings = JSON.stringify(acceptance)
    return {
      deploymentId,
      subject: `(held) ${node}`,
      code: 'value_held',
      text: `The value ${value} is too far from the last written value, ${reference}. It is held ${release}.`,
      remedy: `Check the source. If the value is right, choose “Accept value” on the deployment’s page, or deploy again with ${settings} in the settings of “${node}”.`,
      overText: 'The value is no longer held.',
      mend: null,
      sinceMs,
    }
  })
