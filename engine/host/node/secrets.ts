import type { Hex } from 'viem'
import * as z from 'zod'
import { Fault, SECRET_NAME } from '../../../bricks/kit'
import { ownerKeySchema } from '../../protocol/deploy/act'
import { secretValueSchema } from '../../protocol/sealing/secret-value'
import { readPrivateJson, writePrivateJson } from './files'

const HOST = /^(?:[a-z0-9_][a-z0-9_.-]*|\[[0-9a-f:.]+\])(?::[1-9]\d{0,4})?$/

const scopeSchema = z.strictObject({
  owner: ownerKeySchema,
  name: z.string().regex(SECRET_NAME, 'Use capital letters, digits and _ for the name, beginning with a letter, such as API_KEY.'),
  hosts: z
    .array(
      z
        .string()
        .toLowerCase()
        .max(260)
        .regex(HOST, 'Use a host such as api.example.com, without https:// and path; add :port only if it is not the default.'),
    )
    .min(1, 'Name the hosts that may receive it with --host.')
    .max(20, 'Use at most 20 hosts.'),
})

const secretSchema = scopeSchema.extend({
  value: secretValueSchema,
})

/** An operator’s own secret, which the node uses for one owner’s deployments and sends only to `hosts`. */
export type NodeSecret = z.output<typeof secretSchema>
type SecretScope = z.output<typeof scopeSchema>

function parse<Schema extends z.ZodType>(schema: Schema, value: unknown): z.output<Schema> {
  const parsed = schema.safeParse(value)
  if (parsed.success) return parsed.data
  throw new Fault('node_secret_invalid', 'The secret was not stored.', { remedy: parsed.error.issues[0]?.message ?? 'Check it.' })
}

/** Checks a secret’s name and hosts, so that a mistake shows before its value is typed. @throws {Fault} `node_secret_invalid`. */
export const parseSecretScope = (scope: SecretScope): SecretScope => parse(scopeSchema, scope)

/** @throws {Fault} `settings_invalid`. */
export const readSecrets = (file: string): NodeSecret[] => readPrivateJson(file, z.array(secretSchema), [])

/** Returns the secrets without their values. @throws {Fault} `settings_invalid`. */
export const listSecrets = (file: string): SecretScope[] => readSecrets(file).map(({ owner, name, hosts }) => ({ owner, name, hosts }))

const without = (secrets: NodeSecret[], owner: Hex, name: string) => secrets.filter((one) => one.owner !== owner || one.name !== name)

/** Adds or replaces a secret. @throws {Fault} `node_secret_invalid`. */
export function putSecret(file: string, secret: NodeSecret): void {
  writePrivateJson(file, [...without(readSecrets(file), secret.owner, secret.name), parse(secretSchema, secret)])
}

/** @throws {Fault} `secret_missing`. */
export function removeSecret(file: string, owner: Hex, name: string): void {
  const secrets = readSecrets(file)
  const kept = without(secrets, owner, name)
  if (kept.length === secrets.length)
    throw new Fault('secret_missing', `The node has no secret ${name} for this owner.`, { remedy: 'See “phat node secret list”.' })
  writePrivateJson(file, kept)
}
