import { quorumOf } from '../../../protocol/deploy/quorum'
import type { Committee, Committees, Control, InspectedFeed, Inspection, SignedTerms, Writer } from './inspection'

/** A label and its text. */
export type Row = [string, string]

/** A contract’s time may be beyond the range of dates. */
export const formatTime = (ms: number): string => new Date(ms).toJSON()?.replace(/\.\d+Z$/, 'Z') ?? 'the far future'

export function formatAge(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000))
  if (seconds < 120) return `${seconds} s`
  if (seconds < 7_200) return `${Math.floor(seconds / 60)} min`
  return seconds < 172_800 ? `${Math.floor(seconds / 3_600)} h` : `${Math.floor(seconds / 86_400)} days`
}

export function describeAccount(account: Writer): string {
  const { address } = account
  switch (account.kind) {
    case 'nobody':
      return 'nobody'
    case 'key':
      return `one key, ${address}`
    case 'unused':
      return `${address}, which is one key or a contract that does not exist yet`
    case 'delegated_key':
      return `one key, ${address}, and the contract that it delegates to (EIP-7702, code hash ${account.codeHash})`
    case 'contract':
      return `an unknown contract, ${address} (code hash ${account.codeHash})`
    case 'safe': {
      const { threshold, owners, modules, singleton } = account
      return `${address}, which reports that it is a ${threshold}-of-${owners.length} Safe (owners: ${owners.join(', ')}; modules: ${modules.join(', ') || 'none'}; singleton: ${singleton})`
    }
    case 'foreign_anchor':
      return `the forwarder ${address} of ${account.anchor}, which is not a released anchor`
    case 'unknown_deployment':
      return `the forwarder ${address}, whose deployment is unknown`
    case 'deployment':
      return `deployment ${account.deployment}, through the anchor ${account.anchor}`
  }
}

export const describeMove = (move: Control['pendingMove']): string =>
  move
    ? `to the writer ${move.writer} and the controller ${move.controller}, which anyone can complete from ${formatTime(move.fromMs)} until ${formatTime(move.untilMs)}`
    : 'none'

export const describeMembers = ({ members, hash }: Committee): string =>
  members ? `${quorumOf(members.length).q} of ${members.length} keys (${members.join(', ')})` : `unknown members (hash ${hash})`

export const firstGenerationRows = (powers: Committees['firstGeneration']): Row[] =>
  powers
    ? [
        ['Registrars', powers.registrars.join(', ')],
        [
          'Recovery',
          powers.recovery ? `to the committee with the hash ${powers.recovery.hash}, from ${formatTime(powers.recovery.fromMs)}` : 'none',
        ],
        ['Anchor', `${powers.isPaused ? 'paused' : 'can be paused'} by ${powers.pauser}`],
      ]
    : []

export const termsRows = ({ owner, approvers, operators, hosts, chainsRead, bundleId, hash }: SignedTerms): Row[] => [
  ['Owner', owner],
  [
    'Approvers',
    approvers ? `${approvers.threshold} of ${approvers.keys.join(', ')}` : 'none, so the owner’s key alone can change the workflow',
  ],
  ['Operators', operators?.map(({ name, address }) => `${JSON.stringify(name)} (${address})`).join(', ') ?? 'none (simulated workers)'],
  ['Sources', [...hosts, ...chainsRead].join(', ') || 'none'],
  ['Bundle', bundleId],
  ['Terms hash', hash],
]

export function controlRows({ controller, pendingMove, group, writer }: InspectedFeed, describe = describeAccount): Row[] {
  const groupRows: Row[] = group
    ? [
        ['Group', `${group.address}, ${group.isFrozen ? 'frozen' : 'not frozen'}`],
        ['Group controller', describe(group.controller)],
        ['Group move', describeMove(group.pendingMove)],
      ]
    : []
  return [['Controller', describe(controller)], ['Pending move', describeMove(pendingMove)], ...groupRows, ['Writer', describe(writer)]]
}

function committeeRows({ current, earlier, firstGeneration }: Committees): Row[] {
  const quorum = current?.members && `${quorumOf(current.members.length).q} of these ${current.members.length} keys must sign`
  return [
    ['Committee', current ? `version ${current.version}: ${quorum ?? describeMembers(current)}` : 'none is registered yet'],
    ...(current?.members ?? []).map((member): Row => ['', member]),
    ['Earlier committees', earlier ? `${earlier.length || 'none'} can still write` : 'unknown'],
    ...firstGenerationRows(firstGeneration),
  ]
}

/** Returns the table that `phat inspect` prints. */
export function inspectionRows({ chain, address, block, feed, terms }: Inspection, nowMs: number): Row[] {
  const place: Row = ['Address', `${address} on ${chain}, at block ${block.number}`]
  if (!feed) return [place]
  const { value, writer } = feed
  const age = value && `${formatAge(Math.max(nowMs, block.timeMs) - value.updatedAtMs)} old`
  return [
    place,
    ['Code', `the released feed, ${feed.generation === 1 ? 'first' : 'second'} generation`],
    ['Description', JSON.stringify(feed.description)],
    ['Value', value ? `${value.answer}, ${age} (round ${value.round}, ${formatTime(value.updatedAtMs)})` : 'never written'],
    ...controlRows(feed),
    ...(writer.kind === 'deployment' ? committeeRows(writer.committees) : []),
    ...(terms ? termsRows(terms) : []),
  ]
}
