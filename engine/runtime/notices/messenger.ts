import type { Hex } from 'viem'
import * as z from 'zod'
import { type Brick, Fault, type Host } from '../../../bricks/kit'
import { type Catalogue, newestBrick } from '../../compile/resolve'
import { mailWithSecrets, type OpenSecret, withSecrets } from '../../observe/secrets'
import { hashOf } from '../../observe/witness'
import type { Clock, NoticeRecord, SecretRecord, SecretVault, Store } from '../../world'
import { isPlace, placeName } from './places'

/** Settings that say how a message travels; what it says is not among them. */
export type PlaceSettings = Readonly<Record<string, unknown>>
const placeSchema = z.record(z.string(), z.json())
/** Those that may hold what nobody else should read. */
const PRIVATE = ['url', 'token', 'password', 'authValue']

/** So many names fit into the shortest message. */
const MAX_NAMED = 20

/** What sends messages, and where it looks up to whom. */
export interface MessengerWorld {
  store: Pick<Store, 'secrets'>
  catalogue: Catalogue
  clock: Clock
  secrets: Pick<SecretVault, 'open'>
  http: Host['http']
  mail: Host['mail']
}

/** One message: what it is about, and its text. */
export interface Message {
  deployment: Hex
  subject: string
  text: string
  /** The same at every attempt. */
  key: Hex
}

/** The brick that tells people things, which sends these messages too. */
function messageBrick(catalogue: Catalogue): Brick {
  const brick = newestBrick(catalogue, 'notify')
  if (brick?.effect) return brick
  throw new Fault('brick_unknown', 'This installation has no brick Notify, which sends messages.', { remedy: 'Install Phat Bricks again.' })
}

/** Settings of a place with what is said there, complete and checked. @throws {Fault} `notify_incomplete`, with the setting that is wrong. */
export function readPlace(catalogue: Catalogue, settings: PlaceSettings): { brick: Brick; config: Record<string, unknown>; host: string } {
  const brick = messageBrick(catalogue)
  const parsed = brick.config.safeParse({ ...settings, message: '{{text}}', subject: '{{subject}}' })
  if (!parsed.success) {
    const [issue] = parsed.error.issues
    throw incomplete(issue?.path.join('.') ?? '', issue?.message ?? 'It cannot be read.')
  }
  // A key needs no place of its own: all of this is sealed.
  const wrong = brick
    .check?.({ config: parsed.data, inputs: {} })
    .find(({ code }) => code === 'notify_incomplete' || code === 'credentials_in_url')
  if (wrong) throw incomplete(wrong.path ?? '', wrong.message)
  return { brick, config: parsed.data, host: brick.permissions?.(parsed.data).hosts?.[0] ?? '' }
}

const incomplete = (path: string, message: string): Fault =>
  new Fault('notify_incomplete', `${path === '' ? '' : `“${path}”: `}${message}`, { remedy: 'Fill the field in that is named.' })

/** Sends a message to a place. @throws {Fault} why it was not taken, without what is private of the place. */
async function sendTo(
  { catalogue, clock, http, mail }: Omit<MessengerWorld, 'store' | 'secrets'>,
  settings: PlaceSettings,
  { deployment, subject, text, key }: Message,
  secrets: readonly OpenSecret[],
): Promise<void> {
  const { brick, config } = readPlace(catalogue, settings)
  const hidden = PRIVATE.flatMap((name) => {
    const value = config[name]
    const part = typeof value === 'string' && URL.canParse(value) ? value.slice(new URL(value).origin.length + 1) : value
    return typeof part === 'string' && part.length >= 4 ? [part] : []
  })
  try {
    await brick.effect?.perform({
      config,
      inputs: { subject, text },
      host: { http: withSecrets(http, secrets, clock.nowMs), mail: mailWithSecrets(mail, secrets) },
      deployment,
      run: key,
      idempotencyKey: key,
      nowMs: clock.nowMs(),
    })
  } catch (error) {
    const { code, message, remedy } = Fault.from(error)
    throw new Fault(
      code,
      hidden.reduce((words, part) => words.replaceAll(part, '…'), message),
      { remedy },
    )
  }
}

/** Whom a message is for, and what it is about. */
export interface Addressee {
  owner: Hex
  /** Whose place comes before that of all deployments. */
  deployment?: Hex | undefined
}

/** Where an owner wants a message; undefined where no place is named. */
export async function findPlace(
  { store }: Pick<MessengerWorld, 'store'>,
  { owner, deployment }: Addressee,
): Promise<SecretRecord | undefined> {
  const places = await store.secrets(owner, [placeName(), ...(deployment === undefined ? [] : [placeName(deployment)])])
  return places.find(({ name }) => name !== placeName()) ?? places[0]
}

/** Sends a message to where its owner wants it; false where no place is named. @throws {Fault} why it was not taken. */
export async function send(world: MessengerWorld, to: Addressee, message: Message): Promise<boolean> {
  const sealed = await findPlace(world, to)
  if (!sealed) return false
  const settings = placeSchema.parse(JSON.parse(world.secrets.open(sealed)))
  const text = JSON.stringify(settings)
  const open = (one: SecretRecord): OpenSecret => ({ name: one.name, hosts: one.hosts, value: world.secrets.open(one) })
  const used = (await world.store.secrets(to.owner)).filter((one) => !isPlace(one) && text.includes(`{secret:${one.name}}`))
  await sendTo(world, settings, message, used.map(open))
  return true
}

/** What an owner is told of a deployment. */
export function messageOf(
  name: string,
  { deploymentId: deployment, subject, state, text, remedy, overText, sinceMs }: NoticeRecord,
): Message {
  const isOver = state === 'over'
  return {
    deployment,
    subject: isOver ? `${name} is well again` : `${name} needs you`,
    text: `${name}: ${isOver ? overText : `${text} ${remedy}`.trim()}\nDeployment ${deployment}`,
    key: hashOf('phat.notice/1', { deployment, subject, sinceMs, isOver }),
  }
}

/** Many messages as one, which names what each is about. */
export function messageOfMany(messages: readonly Message[]): Message {
  const lines = messages.slice(0, MAX_NAMED).map(({ subject }) => `- ${subject}`)
  const more = messages.length - lines.length
  return {
    deployment: messages[0]?.deployment ?? '0x',
    subject: `News of ${messages.length} deployments`,
    text: [`News of ${messages.length} deployments:`, ...lines, ...(more > 0 ? [`and ${more} more`] : []), 'Their pages say more.'].join(
      '\n',
    ),
    key: hashOf(
      'phat.notices/1',
      messages.map(({ key }) => key),
    ),
  }
}
