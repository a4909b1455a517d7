import type { Hex } from 'viem'
import type { Incident } from '../../interfaces'
import type { HeldAt } from '../../protocol/health/held-values'

const SUBJECT_PREFIX = '(held) '

/** Says how to release the values of a deployment. */
export const holdRemedy = (deploymentId: string): string =>
  `Check the source. If it is right, choose “Release” on the deployment’s page, or run: phat deployments release ${deploymentId} --key-file KEY`

/** Returns the name of the value that an incident is about, or undefined if it is no hold. Alerts of earlier releases have only a brick’s id. */
export const heldNameOf = ({ subject, overText }: Incident): string | undefined =>
  subject.startsWith(SUBJECT_PREFIX) ? (/^“(.*)”/s.exec(overText)?.[1] ?? subject.slice(SUBJECT_PREFIX.length)) : undefined

/** Returns an incident for each held value. Each has a subject of its own, so that no other problem hides it or ends it. */
export const holdIncidentsOf = (deploymentId: Hex, held: readonly HeldAt[] = []): Incident[] =>
  held.map(({ node, name, value, reference, expected, sinceMs, releaseMs }) => {
    const surprise = expected
      ? `outside the expected range of ${expected.min || '−∞'} to ${expected.max || '∞'}`
      : `too far from the last written value, ${reference}`
    const automatic = releaseMs === null ? '' : `, or until ${new Date(releaseMs).toISOString()} if it lasts`
    return {
      deploymentId,
      subject: SUBJECT_PREFIX + node,
      code: 'value_held',
      text: `${name}: The value ${value} is ${surprise}. It is held until you release it${automatic}.`,
      remedy: holdRemedy(deploymentId),
      overText: `“${name}” is no longer held. No action is needed.`,
      mend: null,
      sinceMs,
    }
  })
