import { createHash } from 'node:crypto'
import * as z from 'zod'
import { Fault, hostOf, parseLossless, refuseStatus, secretReference } from '../../../bricks/kit'
import { withSecrets } from '../../observe/secrets'
import type { Http, SecretVault } from '../../world'
import { createLruCache } from '../async/lru-cache'
import type { CaseWorld } from './world'

/** Sealed under no key that could sign in, like the addresses of nodes. */
const PLACE = { owner: '0x', name: 'model' } as const
/** A model that fails is not waited for again at each answer to a question, ms. */
const FAILURE_KEPT_MS = 60_000

const endpointSchema = z.object({ url: z.string(), model: z.string(), key: z.string() })
const contentSchema = z.union([
  z.string(),
  z.array(z.object({ text: z.string().default('') })).transform((parts) => parts.map(({ text }) => text).join('')),
])
const completionSchema = z.object({ choices: z.array(z.object({ message: z.object({ content: contentSchema.nullish() }) })).min(1) })

type Endpoint = z.output<typeof endpointSchema>
type Messages = readonly { role: 'system' | 'user'; content: string }[]

/** The language model that helps with sentences, as use-cases. Its key goes in and never comes out. */
export interface ModelCases {
  viewModel(): Promise<{ url: string; model: string; hasKey: boolean } | null>
  /** Keeps an endpoint once it has answered. Without `key` the one before stays, for the same origin only. @throws {Fault} `model_failed`. */
  saveModel(endpoint: Omit<Endpoint, 'key'> & { key?: string | undefined }): Promise<void>
  deleteModel(): Promise<void>
  /** What it says; the same again for the same messages. Null when none is set. @throws {Fault} `model_failed`. */
  askModel(messages: Messages): Promise<string | null>
}

/** An OpenAI-compatible endpoint over a store and the vault that seals it. */
export function modelCases(
  { store, clock }: Pick<CaseWorld, 'store' | 'clock'>,
  vault: SecretVault,
  openHttp: () => Http & { close(): Promise<void> },
): ModelCases {
  const said = createLruCache<{ answer: Promise<string>; untilMs: number }>(500)

  async function stored(): Promise<Endpoint | null> {
    const [sealed] = await store.secrets(PLACE.owner, [PLACE.name])
    return sealed ? endpointSchema.parse(JSON.parse(vault.open(sealed))) : null
  }

  async function ask({ url: base, model, key }: Endpoint, messages: Messages): Promise<string> {
    const url = `${base.replace(/(\/chat\/completions)?\/*$/, '')}/chat/completions`
    const http = openHttp()
    try {
      const reply = await withSecrets(http, key ? [{ name: 'MODEL', value: key, hosts: [hostOf(url)] }] : [], clock.nowMs).request({
        method: 'POST',
        url,
        headers: { 'content-type': 'application/json', ...(key ? { authorization: `Bearer ${secretReference('MODEL')}` } : {}) },
        // Nothing else: some models refuse a temperature, a format or either name for the most tokens.
        body: JSON.stringify({ model, messages, stream: false }),
        rawBody: true,
        timeoutMs: 25_000,
        maxBytes: 262_144,
      })
      const refusal = refuseStatus(url, reply)
      if (refusal) throw refusal
      const { data } = completionSchema.safeParse(parseLossless(reply.body))
      if (data) return (data.choices[0]?.message.content ?? '').replace(/^.*<\/think>/s, '')
      throw new Error(`${hostOf(url)} answered with no chat completion: “${reply.body.trim().slice(0, 120)}”.`)
    } catch (error) {
      const { code, message } = Fault.from(error)
      throw new Fault('model_failed', message, {
        remedy:
          code === 'http_refused_address'
            ? 'A model in your own network is reached once PHAT_ALLOW_HOSTS names its host and port.'
            : 'Check the model’s address, which mostly ends in /v1, its name and its key under Settings.',
      })
    } finally {
      await http.close()
    }
  }

  return {
    async viewModel() {
      const endpoint = await stored()
      return endpoint && { url: endpoint.url, model: endpoint.model, hasKey: endpoint.key !== '' }
    },
    async saveModel({ url, model, key }) {
      const before = key === undefined ? await stored() : null
      const endpoint = { url, model, key: key ?? (before && new URL(before.url).origin === new URL(url).origin ? before.key : '') }
      await ask(endpoint, [{ role: 'user', content: 'Answer with the word ok.' }])
      await store.putSecret(vault.seal(JSON.stringify(endpoint), { ...PLACE, hosts: [hostOf(url)] }), clock.nowMs())
      said.clear()
    },
    deleteModel: async () => void (await store.deleteSecret(PLACE.owner, PLACE.name)),
    async askModel(messages) {
      const endpoint = await stored()
      if (!endpoint) return null
      const name = createHash('sha256')
        .update(JSON.stringify([endpoint, messages]))
        .digest('hex')
      const known = said.get(name)
      if (known && clock.nowMs() < known.untilMs) return known.answer
      const answer = ask(endpoint, messages)
      said.set(name, { answer, untilMs: Number.POSITIVE_INFINITY })
      answer.catch(() => said.set(name, { answer, untilMs: clock.nowMs() + FAILURE_KEPT_MS }))
      return answer
    },
  }
}
