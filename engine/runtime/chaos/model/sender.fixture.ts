import { Fault } from '../../../../bricks/kit'
import { signedMessage, started } from '../../testing/webhook.fixture'
import type { ModelEngine } from './engine.fixture'
import { count, type Message, type Tally, type WebhookSubject } from './ledger.fixture'

/** What a sender does next. `hold` signs a message that the network delays, until a `repeat` or the next new message delivers it. */
export interface SenderMove {
  kind: 'none' | 'send' | 'burst' | 'hold' | 'repeat' | 'signAgain'
  /** Which earlier message it sends again, counted from the newest. */
  message: number
}

const BURST_SIZE = 3
const MESSAGE_GAP_MS = 20
/** The Webhook’s default timestamp tolerance. */
const TOLERANCE_MS = 300_000

/** Creates a sender, which posts to the real gateway and records each reply. */
export function createSender(engine: ModelEngine, tally: Tally) {
  const { clock } = engine

  function sign(subject: WebhookSubject, id = Math.max(0, ...subject.signed.map((one) => one.id)) + 1): Message {
    clock.shiftWallClock(MESSAGE_GAP_MS)
    const signedMs = clock.nowMs()
    const message = { id, signedMs, request: signedMessage(`{"id":"${id}"}`, signedMs) }
    subject.signed.push(message)
    return message
  }

  async function post(subject: WebhookSubject, message: Message) {
    const what = `order ${message.id}, signed at ${message.signedMs}`
    try {
      const { run, repeated } = await started(engine.api().deliver(subject.deployment, message.request))
      subject.accepted.push({ ...message, run, repeated, acceptedMs: clock.nowMs(), isLost: false })
      subject.log.push(`accepted ${what}, as ${repeated ? 'a duplicate of ' : ''}${run.slice(0, 8)}`)
      count(tally, repeated ? 'duplicates at the gateway' : 'accepted messages')
    } catch (error) {
      const { code } = Fault.from(error)
      const isOld = clock.nowMs() - message.signedMs > TOLERANCE_MS
      if (code !== (subject.isPaused ? 'not_running' : isOld && 'webhook_expired')) throw error
      subject.log.push(`refused ${what}: ${code}`)
      count(tally, 'refused messages')
    }
  }

  /** Makes a move. `earlier` overrides the message that it names. */
  return async function play(
    subject: WebhookSubject,
    { kind, message }: SenderMove,
    earlier = subject.signed.at(-1 - (message % subject.signed.length)),
  ) {
    if (kind === 'hold') sign(subject)
    if (kind === 'repeat' && earlier) await post(subject, earlier)
    if (kind === 'signAgain' && earlier) await post(subject, sign(subject, earlier.id))
    if (kind !== 'send' && kind !== 'burst') return
    const delayed = subject.signed.filter(({ id }) => !subject.accepted.some((one) => one.id === id)).slice(-1)
    for (let sent = 0; sent < (kind === 'burst' ? BURST_SIZE : 1); sent++) await post(subject, sign(subject))
    for (const one of delayed) await post(subject, one)
  }
}
