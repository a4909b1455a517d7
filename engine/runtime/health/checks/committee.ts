import type { CommitteeMember } from '../../../adapters/prisma/store'
import { groupBy } from '../../../protocol/agree/group-by'
import { isServedRelease, OLDEST_NODE_RELEASE } from '../../../protocol/deploy/node-release'
import { quorumOf } from '../../../protocol/deploy/quorum'
import type { Problem } from '../../../protocol/health/findings/finding'
import { isOnline } from '../../../protocol/health/operator-uptime'
import type { Check } from './check'

/** A connected node counts as missing once it has missed this many runs in a row. */
const MIN_MISSED_RUNS = 3
/** A node that is away for a shorter time may only be restarting. */
const RESTART_MS = 90_000

const missesRuns = ({ missedRuns }: CommitteeMember): boolean => missedRuns >= MIN_MISSED_RUNS
const isDegraded = ({ cause }: Problem): boolean => cause === 'committee_degraded'

/** Finds committees of operators that have no member to spare, and nodes that the installation refuses as too old. */
export const committeeCheck: Check = {
  name: 'committee',
  title: 'The operators',
  async plan({ store, clock }, running) {
    const [members, nowMs] = [await store.committeeMembers(MIN_MISSED_RUNS), clock.nowMs()]
    const seats = [...groupBy(members, ({ address }) => address)]
    await store.saveOperatorCounts(
      seats.map(([address, own]) => ({ address, deployments: own.length, missedDeployments: own.filter(missesRuns).length })),
    )
    const committees = groupBy(members, ({ deployment }) => deployment)
    return running.flatMap(({ id, failures, changedMs }) => {
      const committee = committees.get(id)
      if (!committee) return []
      const { n, q } = quorumOf(committee.length)
      const missing = committee.filter((member) => !isOnline(member, nowMs) || missesRuns(member))
      const lasting = missing.filter((member) => missesRuns(member) || nowMs - (member.seenMs ?? changedMs) > RESTART_MS)
      function readMissing(previous: readonly Problem[]) {
        if ((previous.length > 0 ? missing : lasting).length >= Math.max(1, n - q)) return [describeMissing(n, q, missing, nowMs)]
        // A failed run, in which perhaps no member had a value, does not show that the committee has recovered.
        return failures ? previous.map((problem) => ({ ...problem, isEnding: true })) : []
      }
      return {
        ids: [id],
        read: (previous: readonly Problem[]) => [...readMissing(previous.filter(isDegraded)), ...findOutdated(committee)],
      }
    })
  },
}

function findOutdated(committee: readonly CommitteeMember[]): Problem[] {
  const outdated = committee.filter(({ program }) => program && !isServedRelease(program))
  if (outdated.length === 0) return []
  return [
    {
      cause: 'operator_outdated',
      subject: '(outdated operators)',
      message: `The installation refuses nodes that are older than ${OLDEST_NODE_RELEASE}.`,
      detail: outdated.map(({ name, program }) => `${name} runs ${program}.`).join(' '),
    },
  ]
}

function describeMissing(n: number, q: number, missing: readonly CommitteeMember[], nowMs: number): Problem {
  const left = n - missing.length
  const silent = `connected, but refused, did not answer in time or had no value in the last ${MIN_MISSED_RUNS} runs`
  const sentences = [...groupBy(missing, (member) => (isOnline(member, nowMs) ? silent : 'offline'))].map(
    ([state, members]) =>
      `${new Intl.ListFormat('en-GB').format(members.map(({ name }) => name))} ${members.length === 1 ? 'is' : 'are'} ${state}.`,
  )
  return {
    cause: 'committee_degraded',
    subject: '(committee)',
    message: 'The committee has no member to spare.',
    headline: `Operators available: ${left} of ${n}.`,
    harm: `A run needs ${q}, so ${left < q ? 'no run can succeed' : 'one more failure stops the deployment'}.`,
    detail: sentences.join(' '),
    recovery: n > q ? 'The committee has a member to spare again.' : 'All operators are available again.',
  }
}
