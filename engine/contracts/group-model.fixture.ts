import fc from 'fast-check'
import { type Address, getAddress, type Hex, zeroAddress } from 'viem'
import { expect } from 'vitest'
import { encodeGroupWrite, type GroupEntry } from '../protocol/attest/group-call'
import { feedAbi, feedGroupAbi } from './abi.gen'
import { DAY_S, keyOf, VALIDITY_S } from './anchor-lab.fixture'
import { createGroupLab, type GroupLab, MAIN, OPERATORS, OTHER } from './group-lab.fixture'
import { type Mined, SENDER, succeeded } from './memory-chain.fixture'

const STRANGER = keyOf('stranger').address
const MAX_AHEAD_MS = 600_000
const MAX_ANSWER = 2n ** 175n - 1n

/** Any answer that a feed can hold. */
export const anyAnswer = fc.oneof(
  fc.constantFrom(-MAX_ANSWER - 1n, -1n, 0n, MAX_ANSWER),
  fc.bigInt({ min: -MAX_ANSWER - 1n, max: MAX_ANSWER }),
)

interface ModelFeed {
  address: Address
  /** Null if the address has no code. */
  writer: Address | null
  observedAtMs: number
  answers: bigint[]
}

interface ModelReport {
  calldata: { settle: Hex; redeliver: Hex }
  deployment: Hex
  entries: GroupEntry[]
  observedAtMs: number
  untilS: number
  status: 'signed' | 'kept' | 'delivered'
}

type Event = { eventName: string; args?: object }
/** The error that a transaction reverts with, or its events. */
type Outcome = string | Event[]

/** Compares a transaction with the model. A feed emits an event for each round, so no write goes unnoticed. */
function expectOutcome(mined: Mined, expected: Outcome) {
  const events = mined.ok ? mined.events.filter(({ eventName }) => eventName !== 'ForwarderCreated') : []
  expect({ outcome: mined.ok ? events : mined.error }, 'Model violated').toMatchObject({ outcome: expected })
}

/** A group, its feeds and its signed reports, as the rules describe them. Each method performs a step on the chain and on the model. */
class Model {
  private writer = MAIN
  private controller: Address = SENDER
  private isFrozen = false
  private unfrozenAtS = 0
  private reports: ModelReport[] = []

  constructor(
    private lab: GroupLab,
    private feeds: ModelFeed[],
    private count: (situation: string) => void,
  ) {}

  async wait({ seconds }: { seconds: number }) {
    this.lab.advance(seconds)
  }

  async sign(args: { values: [number, bigint][]; byWriter: boolean; aheadMs: number; validityS: number; isHeld: boolean }) {
    const { values, byWriter, aheadMs, validityS, isHeld } = args
    const deployment = byWriter === (this.writer === MAIN) ? MAIN : OTHER
    const entries = values.map(([index, answer]) => ({ feed: this.feedAt(index).address, answer }))
    const calldata = this.lab.sign(entries, { deployment, aheadMs, validityS })
    const nowS = this.lab.nowS()
    this.reports.push({ calldata, deployment, entries, observedAtMs: nowS * 1_000 + aheadMs, untilS: nowS + validityS, status: 'signed' })
    if (!isHeld) await this.submit({ back: 0, method: 'settle', isDue: true, from: SENDER })
  }

  /** Submits one of the newest reports. `isDue` picks it among those that `method` is meant for. */
  async submit({ back, method, isDue, from }: { back: number; method: 'settle' | 'redeliver'; isDue: boolean; from: Address }) {
    const reports = this.reports.filter(({ status }) => !isDue || status === (method === 'settle' ? 'signed' : 'kept'))
    const report = reports.at(-1 - (back % Math.max(reports.length, 1)))
    if (!report) return
    const expected = method === 'settle' ? this.settle(report) : this.redeliver(report)
    expectOutcome(await this.lab.send({ from, to: this.lab.anchor, data: report.calldata[method] }), expected)
  }

  async setFrozen({ value, byController }: { value: boolean; byController: boolean }) {
    const from = byController ? this.controller : this.controller === SENDER ? STRANGER : SENDER
    const mined = await this.lab.setFrozen(value, from)
    if (!byController || from === zeroAddress) return expectOutcome(mined, 'OnlyController')
    expectOutcome(mined, value === this.isFrozen ? [] : [{ eventName: 'Frozen', args: { isFrozen: value } }])
    if (this.isFrozen && !value) this.unfrozenAtS = this.lab.nowS()
    this.isFrozen = value
  }

  async callGroup({ from }: { from: Address }) {
    const data = encodeGroupWrite([{ feed: this.feedAt(0).address, answer: 1n }], BigInt(this.lab.nowS() * 1_000))
    expectOutcome(await this.lab.send({ from, to: this.lab.group, data }), 'OnlyWriter')
  }

  /** Sends a report of `OTHER` straight to a feed. The group’s state has no effect on that. */
  async writeFeed({ index, answer }: { index: number; answer: bigint }) {
    const feed = this.feedAt(index)
    const delivered = feed.writer === this.lab.forwarderOf(OTHER)
    const updates = delivered ? this.startRound(feed, answer, this.lab.nowS() * 1_000) : []
    const mined = await this.lab.write(OPERATORS, { deployment: OTHER, receiver: feed.address }, answer)
    expectOutcome(mined, [...updates, { eventName: 'Settled', args: { delivered } }])
  }

  async moveFeed({ index, joins }: { index: number; joins: boolean }) {
    const feed = this.feedAt(index)
    feed.writer = joins ? this.lab.group : this.lab.forwarderOf(OTHER)
    await this.move(feed.address, feed.writer, SENDER, SENDER)
  }

  async moveGroup({ writer, controller }: { writer: Hex; controller: Address }) {
    if (this.controller === zeroAddress) return
    await this.move(this.lab.group, this.lab.forwarderOf(writer), controller, this.controller)
    this.writer = writer
    this.controller = controller
  }

  /** Compares what the contracts store with the model, including each feed’s first round. */
  async compareState() {
    const { read, group } = this.lab
    const isFrozen = await read({ address: group, abi: feedGroupAbi, functionName: 'isFrozen' })
    const unfrozenAtS = await read({ address: group, abi: feedGroupAbi, functionName: 'unfrozenAtS' })
    expect([isFrozen, unfrozenAtS], 'Model violated').toEqual([this.isFrozen, this.unfrozenAtS])
    for (const { address, answers } of this.feeds.filter(({ answers }) => answers.length > 0)) {
      const [round, latest] = await read({ address, abi: feedAbi, functionName: 'latestRoundData' })
      const first = await read({ address, abi: feedAbi, functionName: 'getAnswer', args: [1n] })
      expect([Number(round), latest, first], 'Model violated').toEqual([answers.length, answers.at(-1), answers[0]])
    }
  }

  private settle(report: ModelReport): Outcome {
    if (report.status !== 'signed') return []
    if (this.lab.nowS() > report.untilS) return 'Expired'
    const events = this.deliver(report)
    report.status = events ? 'delivered' : 'kept'
    return [...(events ?? []), { eventName: 'Settled', args: { delivered: events !== null } }]
  }

  private redeliver(report: ModelReport): Outcome {
    if (report.status !== 'kept') return 'NotKept'
    if (this.lab.nowS() > report.untilS) return 'Expired'
    const events = this.deliver(report)
    if (!events) return 'DeliveryFailed'
    this.count('redelivered')
    report.status = 'delivered'
    return [...events, { eventName: 'Redelivered' }]
  }

  /** Returns the events of the group’s `write`, or null if it reverts. */
  private deliver(report: ModelReport): Event[] | null {
    const refusal = this.refusalOf(report)
    this.count(refusal ?? 'delivered')
    if (refusal) return null
    return report.entries.flatMap(({ feed: address, answer }) => {
      const feed = this.acceptingFeed(address, report)
      if (feed === this.feedAt(EXISTING)) this.count('written after joining')
      if (feed) return this.startRound(feed, answer, report.observedAtMs)
      this.count('feed skipped')
      return [{ eventName: 'Rejected', args: { feed: getAddress(address) } }]
    })
  }

  private refusalOf(report: ModelReport): string | null {
    if (report.deployment !== this.writer) return 'not the writer'
    if (this.isFrozen) return 'frozen'
    if (report.observedAtMs < (this.unfrozenAtS + 1) * 1_000) return 'observed until the unfreeze'
    return report.entries.some(({ feed }) => this.acceptingFeed(feed, report)) ? null : 'all rejected'
  }

  private acceptingFeed(address: Address, { observedAtMs }: ModelReport): ModelFeed | undefined {
    if (observedAtMs > this.lab.nowS() * 1_000 + MAX_AHEAD_MS) return undefined
    return this.feeds.find((feed) => feed.address === address && feed.writer === this.lab.group)
  }

  private startRound(feed: ModelFeed, answer: bigint, observedAtMs: number): Event[] {
    if (observedAtMs <= feed.observedAtMs) return []
    feed.observedAtMs = observedAtMs
    const roundId = BigInt(feed.answers.push(answer))
    const updatedAt = BigInt(Math.min(Math.floor(observedAtMs / 1_000), this.lab.nowS()))
    return [{ eventName: 'AnswerUpdated', args: { current: answer, roundId, updatedAt } }]
  }

  private async move(contract: Address, writer: Address, controller: Address, from: Address) {
    expectOutcome(await this.lab.proposeMove(contract, writer, controller, from), [{ eventName: 'MoveProposed' }])
    this.lab.advance(2 * DAY_S)
    expectOutcome(await this.lab.move(contract), [{ eventName: 'Moved' }])
  }

  private feedAt(index: number): ModelFeed {
    const feed = this.feeds[index]
    if (!feed) throw new Error(`The model has no feed ${index}.`)
    return feed
  }
}

/** Feeds 0 and 1 start in the group. The next has a round and starts outside it, and the last has no code. */
const EXISTING = 2
const MISSING = 3

function step<Args>(name: string, weight: number, args: fc.Arbitrary<Args>, run: (model: Model, args: Args) => Promise<void>) {
  const toStep = (values: Args) => ({ run: (model: Model) => run(model, values), toString: () => `${name}(${fc.stringify(values)})` })
  return { weight, arbitrary: args.map(toStep) }
}

const mostly = fc.constantFrom(true, true, true, true, true, false)
const from = fc.constantFrom<Address>(SENDER, STRANGER)
const index = fc.nat(EXISTING)
const signing = fc.record({
  values: fc.array(fc.tuple(fc.nat(MISSING), anyAnswer), { minLength: 1, maxLength: 4 }),
  byWriter: mostly,
  aheadMs: fc.constantFrom(-1, 0, 0, 999, 1_000, MAX_AHEAD_MS + 1, MAX_AHEAD_MS + 1),
  // The long validity lets a report outlast several moves.
  validityS: fc.constantFrom(VALIDITY_S, 100 * DAY_S, 100 * DAY_S),
  isHeld: fc.constantFrom(false, false, true),
})
const submission = fc.record({
  back: fc.nat(2),
  method: fc.constantFrom('settle', 'redeliver', 'redeliver'),
  isDue: fc.constantFrom(true, true, false),
  from,
})
const groupMove = fc.record({
  writer: fc.constantFrom(MAIN, OTHER),
  controller: fc.constantFrom<Address>(SENDER, SENDER, STRANGER, zeroAddress),
})
const anyStep = fc.oneof(
  step('wait', 6, fc.record({ seconds: fc.constantFrom(1, 1, 60, VALIDITY_S + 1) }), (model, args) => model.wait(args)),
  step('sign', 10, signing, (model, args) => model.sign(args)),
  step('submit', 10, submission, (model, args) => model.submit(args)),
  step('setFrozen', 8, fc.record({ value: fc.constantFrom(true, false, false), byController: mostly }), (model, args) =>
    model.setFrozen(args),
  ),
  step('callGroup', 1, fc.record({ from }), (model, args) => model.callGroup(args)),
  step('writeFeed', 1, fc.record({ index, answer: anyAnswer }), (model, args) => model.writeFeed(args)),
  step('moveFeed', 3, fc.record({ index, joins: fc.constantFrom(true, true, false) }), (model, args) => model.moveFeed(args)),
  step('moveGroup', 1, groupMove, (model, args) => model.moveGroup(args)),
)

/**
 * Plays seeded random sequences of everything that can be done to a feed group. Returns how often each situation occurred.
 * @throws with a message that contains “Model violated” when the contracts and the model disagree.
 */
export async function checkGroupModel(sequences: number, code?: Hex): Promise<Record<string, number>> {
  const lab = await createGroupLab({ code })
  const outside = lab.forwarderOf(OTHER)
  const existing = await lab.deployFeed(outside, true)
  succeeded(await lab.write(OPERATORS, { deployment: OTHER, receiver: existing }, 7n))
  const feeds: ModelFeed[] = [
    { address: await lab.deployFeed(lab.group, true), writer: lab.group, observedAtMs: 0, answers: [] },
    { address: await lab.deployFeed(lab.group, true), writer: lab.group, observedAtMs: 0, answers: [] },
    { address: existing, writer: outside, observedAtMs: lab.nowS() * 1_000, answers: [7n] },
    { address: keyOf('missing feed').address, writer: null, observedAtMs: 0, answers: [] },
  ]
  const counts: Record<string, number> = {}
  const count = (situation: string) => {
    counts[situation] = (counts[situation] ?? 0) + 1
  }
  const property = fc.asyncProperty(fc.array(anyStep, { minLength: 20, maxLength: 40, size: 'max' }), (steps) =>
    lab.isolate(async () => {
      const model = new Model(lab, structuredClone(feeds), count)
      for (const { run } of steps) await run(model)
      await model.compareState()
    }),
  )
  await fc.assert(property, { numRuns: sequences, includeErrorInReport: true, endOnFailure: code !== undefined })
  return counts
}
