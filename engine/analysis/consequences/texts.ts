import { formatDuration, type QuorumPolicy } from '../../../bricks/kit'
import { excerpt } from '../dry-run/excerpt'

const listFormat = new Intl.ListFormat('en-GB')
const UNDO = 'Undo the change, or deploy this as a new deployment.'

const risks = {
  range: 'Values outside the range that is allowed today can be written.',
  replaced: 'A value that is out of range will be replaced and written, instead of stopping the run.',
  stale: 'Older data than is allowed today can be written as if it were current.',
  jump: 'A sudden jump that is held back today can be written.',
  condition: 'The workflow can act in cases in which it does nothing today.',
  repeat: 'The same call or message can go out repeatedly.',
  cases: 'The workflow will act in other cases than it does today.',
  rate: 'Writes, calls or messages can go out more often than is allowed today.',
  slower: 'The workflow will act less often, so its results can come later.',
  gas: 'A call that succeeds today can run out of gas.',
  drift: 'The value can move further before it is updated.',
  workers: 'A value can be written although the workers disagree more about it.',
  agreement: 'The workers may accept a value that they refuse today.',
  sources: 'Fewer sources will be enough to decide the value, so a wrong one weighs more.',
  spread: 'A price can be written although its sources disagree more about it.',
  manipulation: 'A trade or a donation can move the value further than it can today.',
  lag: 'The value will follow a crash later than it does today.',
  demo: 'Generated demo prices will be written instead of real ones.',
}

/** What a reset of the state can do. Each completes “The workflow forgets all earlier runs, so …”. */
const resetRisks = {
  calls: 'counters go back and calls or payments may be repeated',
  holdAndMessages: 'a sudden jump that would be held back today can get through, and messages may be repeated',
  hold: 'a sudden jump that would be held back today can be written',
  messages: 'what it has stored goes back, and messages may be repeated',
  values: 'values that depend on them, such as an average or a count, change',
  gate: 'a feed may get one more update than it needs',
}
export type ResetRisk = keyof typeof resetRisks

/** Texts of the consequences that owners and approvers read. Each has a result, its cause, and what to do instead. */
export const consequenceTexts = {
  settingChanges: (brick: string, label: string, was: string | undefined, now: string | undefined) =>
    `In ${brick}, ${label} changes${was === undefined || now === undefined ? '' : ` from ${was} to ${now}`}.`,
  entries: {
    removed: (name: string) => `The source “${name}” is removed.`,
    otherReading: (name: string) => `The source “${name}” is requested or read differently.`,
    older: (name: string) => `The max age of “${name}” is raised or removed.`,
    wider: (name: string) => `The range of “${name}” is widened or removed.`,
    outranked: () => 'Sources that agree will outrank a range that always holds today.',
    thinner: (name: string) => `The min depth of “${name}” is lowered.`,
    otherWindow: (name: string) => `The window of “${name}” changes.`,
    higherLimit: (name: string) => `The limit of “${name}” is raised.`,
    otherHours: (name: string) => `The opening hours of “${name}” change.`,
  },
  brickRemoved: (brick: string) => `${brick} is removed.`,
  brickAdded: (brick: string) => `${brick} is added.`,
  brickBypassed: (brick: string) => `The wires now bypass ${brick}.`,
  wireChanges: (brick: string, input: string) => `In ${brick}, the input “${input}” is wired differently.`,
  brickChanged: (brick: string, change: string) => `${brick} has changed since the running version was signed. ${change}`,
  entryOf: (label: string, entry: string) => `${label} of “${entry}”`,
  firstOf: (causes: readonly string[]) =>
    [...causes.slice(0, 2), ...(causes.length > 2 ? ['The list of changes has the rest.'] : [])].join(' '),
  moreThanOwner: {
    result: 'This replacement of the owner also changes the workflow or its terms.',
    cause: 'A replacement needs no other change, and anyone can propose one. Read all of “What changes”.',
  },
  notCompared: ({ brick, version }: { brick: string; version: number }) => ({
    result: 'This version may break consumers in ways that are not listed here.',
    cause: `This release of Phat Bricks has no brick ${brick}, version ${version}.`,
    remedy: 'Use the same release as the installation.',
  }),
  feed: {
    name: (address: string, chain: string) => `${address} on ${chain}`,
    abandoned: (feed: string) => `Contracts that read the feed ${feed} will keep its last value forever.`,
    moves: (address: string, causes: readonly string[]) => ({
      cause: `New values go to another address, ${address}, because ${listFormat.format(causes)}.`,
      remedy: 'Undo that change, or point every consumer to the new address.',
    }),
    causes: {
      decimals: (was: number, now: number) => `the decimals change from ${was} to ${now}`,
      description: (was: string, now: string) => `the description changes from “${was}” to “${now}”`,
      brick: 'the Feed write brick is renamed or replaced',
      history: 'the history setting changes',
      group: (isAdded: boolean) => `the feed group is ${isAdded ? 'added' : 'removed'}`,
      controller: 'the controller changes',
      target: 'the target changes',
    },
    regrouped: (isAdded: boolean, hasController: boolean) =>
      hasController
        ? `Undo that change, or keep each address: select “Take over an existing feed” under Advanced, and have the controller move the feed to the ${isAdded ? 'group' : 'forwarder'} that Targets then shows.`
        : 'Undo that change, or point every consumer to the new address. A feed without a controller cannot be moved to another writer.',
    targetRemoved: (chain: string) => ({
      cause: `The feed on ${chain} is no longer a target.`,
      remedy: 'Keep it under Targets, or move its consumers to another feed first.',
    }),
    writeRemoved: { cause: 'Its Feed write brick is removed.', remedy: 'Keep the brick, or move its consumers to another feed first.' },
    otherWriter: (chain: string) => ({
      result: `The existing feeds on ${chain} will not be updated until their controller moves them.`,
      cause: 'The new version changes the feed group or its controller.',
    }),
    noUnit: 'numbers without a unit',
    otherMeaning: (feed: string, was: string, now: string) => ({
      result: `Contracts that read the feed ${feed} will get ${now} and take them for ${was}.`,
      cause: 'The address stays the same, but the pair or unit changes.',
      remedy: `${UNDO} If the values mean the same, confirm the source again with its former Unit.`,
    }),
    rescaled: (feed: string) => ({
      result: `Contracts that read the feed ${feed} may get values that are off by a power of ten.`,
      remedy: UNDO,
    }),
    otherValues: (feed: string) => ({
      result: `Contracts that read the feed ${feed} will get a value that is fetched or computed differently.`,
      remedy: 'Check that it still means what they expect.',
    }),
    slower: (feed: string, wasMs: number, nowMs: number | null) => ({
      result: `Contracts may reject the feed ${feed} as stale: it ${goesWithout(wasMs, nowMs)}.`,
      remedy: 'Undo that change, or first raise the max age that consumers accept.',
    }),
  },
  /** The same consequences for many feeds at once. */
  feeds: {
    name: (some: readonly string[], count: number, chain: string) =>
      `${count} feeds on ${chain} (${some.join(', ')} and ${count - some.length} more)`,
    abandoned: (feeds: string) => `Contracts that read ${feeds} will keep their last values forever.`,
    moves: (causes: readonly string[]) => `Each of them gets a new address, because ${listFormat.format(causes)}.`,
    removed: { cause: 'They are no longer written.', remedy: 'Keep them, or move their consumers to other feeds first.' },
    rescaled: (feeds: string) => `Contracts that read ${feeds} may get values that are off by a power of ten.`,
    otherValues: (feeds: string) => `Contracts that read ${feeds} will get values that are fetched or computed differently.`,
    slower: (feeds: string, wasMs: number, nowMs: number | null) =>
      `Contracts may reject ${feeds} as stale: each ${goesWithout(wasMs, nowMs)}.`,
  },
  outputs: {
    call: (signature: string) => `The call ${signature}`,
    otherEncoding: (output: string) => ({
      result: `${output} will be encoded differently, so its receiver may reject it or read wrong amounts.`,
      remedy: 'Undo that change, unless the receiver expects it.',
    }),
    rescaled: (output: string) => ({ result: `${output} may send values that are off by a power of ten.`, remedy: UNDO }),
    repeated: (output: string, brick: string) => ({
      result: `${output} can be made twice in one run.`,
      cause: `A second ${brick} makes the same call.`,
      remedy: 'Check that the two have different conditions or targets.',
    }),
    otherBehaviour: (output: string) => ({
      result: `${output} may send other values than today, or send them at other times.`,
      remedy: 'Check that its receiver expects this.',
    }),
  },
  callers: {
    contract: (address: string, chain: string) => `The contract ${address} on ${chain}`,
    withDecimals: (call: string, decimals: number) => `${call} with ${decimals} decimals`,
    callLost: (receiver: string, call: string, instead: string | undefined) => ({
      result: `${receiver} will no longer get the call ${call}.`,
      cause: instead === undefined ? 'Its brick or its target is removed or replaced.' : `It gets ${instead} instead.`,
      remedy: 'Undo that change, or make sure that nothing depends on the call.',
    }),
    unanswered: (chain: string) => ({
      result: `Requests to the current contract on ${chain} will never be answered.`,
      cause: 'The new version watches another contract, chain or protocol, or answers no requests.',
      remedy: UNDO,
    }),
    consumerRemoved: (address: string) => ({
      result: `Requests from the contract ${address} will no longer be answered.`,
      cause: 'It is no longer one of the trigger’s consumers.',
      remedy: 'Add it again if it still sends requests.',
    }),
    webhookGone: (trigger: string) => ({
      result: 'Messages to the webhook’s URL will be rejected.',
      cause: `The trigger changes to ${trigger}.`,
      remedy: UNDO,
    }),
    webhookChanges: {
      result: 'Messages from the webhook’s current sender may be rejected.',
      remedy: 'Undo that change, or update the sender at the same time.',
    },
    requestsChange: {
      result: 'Requests that consumers send today may no longer be answered.',
      remedy: 'Undo that change, or update the consumers at the same time.',
    },
    effectLost: (brick: string, host: string | undefined, isRedirected: boolean) => ({
      result: `The current recipient${host === undefined ? '' : ` at ${host}`} will get nothing more from ${brick}.`,
      cause: isRedirected ? 'The brick sends to another destination.' : 'The brick is removed.',
      remedy: 'Undo that change, or tell the recipient first.',
    }),
  },
  state: {
    repeats: 'Calls or messages that already went out, such as payments, may go out again.',
    replays: 'A webhook message that was already handled may be handled again.',
    restarts: 'A value or a message that already went out may go out again.',
    misread: 'A script may misread what it stored in earlier runs.',
    releases: 'A sudden jump that would be held back today can be written.',
    changeover: (risk: ResetRisk) => ({
      result: `The workflow forgets all earlier runs, so ${resetRisks[risk]}.`,
      cause: 'Changing to operators empties the state, and cannot be undone.',
      remedy: 'Check that the workflow is safe with an empty state.',
    }),
    plainChangeover: {
      result: 'Changing to operators cannot be undone.',
      cause: 'It empties the state, but this workflow only writes feeds, which keep their values.',
    },
    rewound: (isEmpty: boolean, risk: ResetRisk) => ({
      result: `The workflow ${isEmpty ? 'forgets all earlier runs' : 'may forget its latest runs'}, so ${resetRisks[risk]}.`,
      cause: 'This version’s terms let the state go back.',
      remedy: 'Keep the state, unless runs are refused after a restore.',
    }),
    renamed: (brick: string, was: string, now: string) => ({
      result: `${brick} forgets all earlier runs and starts again from nothing.`,
      cause: `State is stored under a brick’s id, which changes from “${was}” to “${now}”.`,
      remedy: 'To keep its state, deploy the brick under its former id.',
    }),
    removed: (brick: string, risk: keyof typeof risks | undefined) => ({
      result: risk ? risks[risk] : `What ${brick} has stored from earlier runs is lost.`,
      cause: `${brick} is removed, and its state with it.`,
      remedy: 'Keep the brick if you still need it.',
    }),
  },
  guards: {
    risks,
    removed: (risk: keyof typeof risks, brick: string, isDeleted: boolean) => ({
      result: risks[risk],
      cause: isDeleted ? `${brick} is removed.` : `The wires now bypass ${brick}.`,
      remedy: 'Put it back, unless another brick makes the same check.',
    }),
    loosened: (risk: keyof typeof risks, cause: string) => ({
      result: risks[risk],
      cause,
      remedy: 'Undo that change, unless you intend this.',
    }),
    agreement: (was: string, now: string | undefined) => ({
      result: risks.agreement,
      cause: now === undefined ? `${was} is removed.` : `${was} is replaced by ${now}.`,
      remedy: 'Try a dry run with a lying worker.',
    }),
    fewerSources: (was: number, now: number, removed: readonly string[]) => ({
      result: `A wrong source will be harder to detect: the workflow reads ${now} ${now === 1 ? 'source' : 'sources'} instead of ${was}.`,
      cause: `It no longer reads ${listFormat.format(removed)}.`,
      remedy: 'Keep those sources, or add others.',
    }),
  },
  data: {
    smallerCommittee: (was: QuorumPolicy, now: QuorumPolicy) => ({
      result: `${now.q === 1 ? 'A single member' : `Any ${now.q} members together`} could forge a value, where it takes ${was.q} today.`,
      cause: `The committee shrinks from ${was.n} to ${now.n}.`,
      remedy: 'Keep its size.',
    }),
    tinyCommittee: (n: number) => ({
      result: `One faulty member can ${n === 1 ? 'forge any value' : 'stop the deployment'}.`,
      cause: 'A committee of fewer than four tolerates no faulty member.',
      remedy: 'Choose at least four.',
    }),
    lowerConfidence: (was: number, now: number) => ({
      result: 'Workers with less secure enclaves can join the committee.',
      cause: `The worst accepted confidence level changes from ${was} to ${now}.`,
      remedy: 'Keep the confidence level.',
    }),
    longerValidity: (wasMs: number, nowMs: number) => ({
      result: `A delayed value can still be written when it is ${formatDuration(nowMs)} old, instead of ${formatDuration(wasMs)}.`,
      cause: 'The time for which a report is valid is raised.',
      remedy: 'Undo that change, unless reports expire before they are written.',
    }),
    runsOf: (count: number, total: number) => (total === 1 ? 'The last run' : `${count} of the last ${total} runs`),
    rehearsed: {
      stopped: (runs: string) => `${runs} would have failed or been refused with this version.`,
      unstopped: (runs: string) => `${runs} would have acted on data that was rejected.`,
      otherValues: (runs: string) => `${runs} would have written or sent another value.`,
      otherTarget: (runs: string) => `${runs} would have written or sent to another target.`,
      different: (runs: string) => `${runs} would have had another outcome with this version.`,
    },
    otherOutput: (run: number, was: string, now: string) => `Run #${run} would give ${contrast(now, was)}.`,
    otherTarget: (run: number, was: string, now: string) => `Run #${run} would go to ${contrast(now, was)}.`,
    runReason: (run: number, reason: string) => `Run #${run}: ${clip(reason).replace(/\.$/, '')}.`,
    repaired: (names: readonly string[], run: number, distancePercent: number) => ({
      result: `${listFormat.format(names.map((name) => `“${name}”`))} ${names.length === 1 ? 'agrees' : 'agree'} with the other sources again.`,
      cause: `The running version got no value from there in run #${run}. This version gets one within ${Math.max(0.001, Math.ceil(distancePercent * 1_000) / 1_000)} % of the others.`,
    }),
    compareRuns: 'Compare the runs under Rehearsal.',
    oneSource: {
      result: 'A wrong but plausible number would be written unnoticed.',
      cause: 'A written value depends on one source.',
      remedy: 'Add a second source.',
    },
    gateway: {
      result: 'Whoever controls this installation could make up a message that starts a run.',
      cause: 'The workflow trusts the gateway: only one machine sees its trigger, so workers cannot verify it.',
      remedy: 'Use a sender that signs with a public key, if there is one.',
    },
  },
  demoData: 'Consumers will take simulated values for real ones.',
} as const

const goesWithout = (wasMs: number, nowMs: number | null): string =>
  `can go ${nowMs === null ? 'any length of time' : formatGap(nowMs)} without an update, instead of ${formatGap(wasMs)}`

const MAX_TEXT_LENGTH = 120

function clip(text: string): string {
  return text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH - 1)}…` : text
}

function contrast(now: string, was: string): string {
  return `${excerpt(now, was, MAX_TEXT_LENGTH)} instead of ${excerpt(was, now, MAX_TEXT_LENGTH)}`
}

/** A gap is a heartbeat plus an interval, so it reads better in two units: “1 d 1 min” instead of “1441 min”. */
function formatGap(ms: number): string {
  const restMs = ms % 3_600_000
  return restMs === 0 || restMs === ms ? formatDuration(ms) : `${formatDuration(ms - restMs)} ${formatDuration(restMs)}`
}

export const shortenAddress = (address: string): string => (address.length > 13 ? `${address.slice(0, 8)}…${address.slice(-4)}` : address)
