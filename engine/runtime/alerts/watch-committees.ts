import type { Hex } from 'viem'
import type { AlertRecord, CommitteeMember, Store, WatchedDeployment } from '../../adapters/prisma/store'
import type { Clock, Incident } from '../../interfaces'
import { groupBy } from '../../protocol/agree/group-by'
import { quorumOf } from '../../protocol/deploy/quorum'
import { isOnline } from '../../protocol/health/operator-uptime'

/** A connected node counts as missing once it has missed this many runs in a row. */
const MIN_MISSED_RUNS = 3
const DEGRADED = { subject: '(committee)', code: 'committee_degraded' }

interface CommitteeDeps {
  store: Pick<Store, 'committeeMembers' | 'saveOperatorCounts'>
  clock: Pick<Clock, 'nowMs'>
}

/**
 * Creates the scan for committees of operators that have no member to spare. An incident begins only when the same members are missing in
 * two scans in a row, so that the restart of a node or of the installation raises none.
 */
export function watchCommittees({ store, clock }: CommitteeDeps) {
  let missingBefore = new Set<string>()

  return async (watched: readonly Pick<WatchedDeployment, 'id' | 'failing'>[], alerts: readonly AlertRecord[]): Promise<Incident[]> => {
    const nowMs = clock.nowMs()
    const members = await store.committeeMembers(MIN_MISSED_RUNS)
    await store.saveOperatorCounts(
      [...groupBy(members, ({ address }) => address)].map(([address, seats]) => ({
        address,
        deployments: seats.length,
        missedDeployments: seats.filter(missesRuns).length,
      })),
    )
    const isMissing = (member: CommitteeMember) => !isOnline(member, nowMs) || missesRuns(member)
    const committees = groupBy(members, ({ deployment }) => deployment)
    const open = new Map(
      alerts
        .filter(({ code, state }) => code === DEGRADED.code && (state === 'new' || state === 'told'))
        .map((one) => [one.deploymentId, one]),
    )
    const incidents = watched.flatMap(({ id, failing }): Incident[] => {
      const committee = committees.get(id)
      if (!committee) return []
      const { n, q } = quorumOf(committee.length)
      const known = open.get(id)
      const missing = committee.filter(isMissing)
      const counted = known ? missing : missing.filter((member) => missingBefore.has(seatOf(member)))
      // A committee that needs all of its members has no incident while it is complete.
      if (counted.length >= Math.max(1, n - q)) return [describeIncident(id, n, missing, nowMs)]
      // A failed run, in which perhaps no member had a value, does not show that the committee has recovered.
      if (!known || !failing) return []
      const { deploymentId, subject, code, text, remedy, overText, mend, sinceMs } = known
      return [{ deploymentId, subject, code, text, remedy, overText, mend, sinceMs }]
    })
    missingBefore = new Set(members.filter(isMissing).map(seatOf))
    return incidents
  }
}

const missesRuns = ({ missedRuns }: CommitteeMember): boolean => missedRuns >= MIN_MISSED_RUNS

const seatOf = ({ deployment, address }: CommitteeMember): string => `${deployment} ${address}`

function describeIncident(deploymentId: Hex, n: number, missing: readonly CommitteeMember[], nowMs: number): Incident {
  const { q } = quorumOf(n)
  const left = n - missing.length
  const offline = missing.filter((member) => !isOnline(member, nowMs))
  const connected = missing.filter((member) => isOnline(member, nowMs))
  const sentence = (members: readonly CommitteeMember[], predicate: string) =>
    members.length === 0
      ? []
      : `${new Intl.ListFormat('en-GB').format(members.map(({ name }) => name))} ${members.length === 1 ? 'is' : 'are'} ${predicate}.`
  const text = [
    `Operators available: ${left} of ${n}. A run needs ${q}, so ${left < q ? 'no run can succeed' : 'one more failure stops the deployment'}.`,
    sentence(offline, 'offline'),
    sentence(connected, `connected, but refused, did not answer in time or had no value in the last ${MIN_MISSED_RUNS} runs`),
  ]
  return {
    deploymentId,
    ...DEGRADED,
    text: text.flat().join(' '),
    remedy: 'Ask the missing operators to check “phat node status”. If one has left, replace it while a quorum still runs.',
    overText: n > q ? 'The committee has a member to spare again.' : 'All operators are available again.',
    mend: null,
    sinceMs: nowMs,
  }
}
