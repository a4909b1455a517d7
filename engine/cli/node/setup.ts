import { initFolder, openFolder } from '../../host/node/folder'
import { allowOwner } from '../../host/node/policy'
import { listSecrets, parseSecretScope, putSecret, removeSecret } from '../../host/node/secrets'
import { addressOf, ownerKeyOf } from '../../protocol/deploy/owner-key'
import { EXIT, UsageError } from '../command'
import { parseNodeArgs, readSecretInput } from './options'

const EXISTING_KEY_WARNING = `Warning: this node does not know what its key has signed before, so it could sign a run twice.
It refuses runs from before its first start, cannot join a pool, and serves only owners that you list.
If the key has a bond in the installation’s pool, the node refuses all runs. If it has a bond in any pool, run “phat node leave-pool”, and create a node with a new key.
Make sure that no other node runs with this key.
`

/** `phat node init` */
export async function init(args: string[]): Promise<number> {
  const { values, positionals, dir } = parseNodeArgs(args, { key: { type: 'boolean' }, json: { type: 'boolean' } }, 1)
  const [file] = positionals
  if (file !== undefined && (!values.key || /^(0x)?[0-9a-f]{60,}$/i.test(file)))
    throw new UsageError(
      'Use --key with the name of a file, or alone to type the key. A key on the command line stays in the shell’s history.',
    )
  const { paths, signer } = initFolder(dir, values.key ? await readSecretInput('Private key: ', file) : undefined)
  if (values.key) console.error(EXISTING_KEY_WARNING)
  if (values.json) {
    console.log(JSON.stringify({ ok: true, address: signer.address, dir }))
    return EXIT.ok
  }
  const advice = values.key
    ? 'Next, ask the installation’s admin to add the address, unless it is already an operator.'
    : `Back up ${paths.key}, and nothing else of this folder. Publish the address, so that owners can compare it.

Next, ask the installation’s admin to add the address, or run “phat node join-pool”.`
  console.log(`Created the node ${signer.address} in ${dir}.
${advice} Then:
  phat node allow OWNER
  phat node start --at URL --rpc eip155:N=URL`)
  return EXIT.ok
}

/** `phat node allow` */
export async function allow(args: string[]): Promise<number> {
  const { values, positionals, dir } = parseNodeArgs(args, { terms: { type: 'string', multiple: true } }, 1)
  const address = positionals[0]?.trim()
  if (address === undefined) throw new UsageError('Specify the owner’s address.')
  const policy = allowOwner(openFolder(dir).paths.policy, address, values.terms)
  const pinned = policy.terms[ownerKeyOf(address)]
  const scope = pinned ? `only these terms of ${address}: ${pinned.join(', ') || 'none'}` : `all deployments of ${address}`
  console.log(`The node serves ${scope}. No restart is needed.`)
  return EXIT.ok
}

const SECRET_OPTIONS = { owner: { type: 'string' }, host: { type: 'string', multiple: true }, json: { type: 'boolean' } } as const

/** `phat node secret` */
export async function secret(args: string[]): Promise<number> {
  const { values, positionals, dir } = parseNodeArgs(args, SECRET_OPTIONS, 3)
  const [action, name, value] = positionals
  if (action !== 'set' && action !== 'list' && action !== 'remove') throw new UsageError('Expected “set”, “list” or “remove”.')
  if (value !== undefined) throw new UsageError('A secret’s value is read from standard input or a prompt, never from the command line.')
  const file = openFolder(dir).paths.secrets
  if (action === 'list') {
    const secrets = listSecrets(file)
    const lines = secrets.map((one) => `${one.name}  owner ${addressOf(one.owner)}  sent to ${one.hosts.join(', ')}`)
    console.log(values.json ? JSON.stringify({ ok: true, secrets }) : lines.join('\n') || 'The node has no secrets.')
    return EXIT.ok
  }
  if (name === undefined || values.owner === undefined) throw new UsageError('Specify the secret’s name and --owner.')
  const owner = ownerKeyOf(values.owner.trim())
  if (action === 'remove') {
    removeSecret(file, owner, name)
    console.log(`Removed ${name}.`)
    return EXIT.ok
  }
  const scope = parseSecretScope({ owner, name, hosts: (values.host ?? []).flatMap((list) => list.split(/[\s,]+/)).filter(Boolean) })
  putSecret(file, { ...scope, value: await readSecretInput(`Value of ${name}: `) })
  console.log(`Stored ${name}. It is sent only to ${scope.hosts.join(', ')}. No restart is needed.`)
  return EXIT.ok
}
