import { pad } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { expect, test } from 'vitest'
import { secretCopyMessage, verifySecretCopy } from './secret-copy'

const account = privateKeyToAccount(pad('0x01'))
const copy = { instance: 'here', owner: account.address.toLowerCase(), receiver: pad('0x02', { size: 20 }), names: ['A'], expiryMs: 60_000 }

test('a consent holds only on its installation, until it expires, and if its owner signed it', async () => {
  const signature = await account.signMessage({ message: secretCopyMessage(copy) })
  const verify = (change) => verifySecretCopy({ ...copy, ...change }, signature, { instance: 'here', nowMs: 0 }).catch(({ code }) => code)
  const changes = [{}, { instance: 'there' }, { expiryMs: -3_600_000 }, { names: ['A', 'B'] }]
  expect(await Promise.all(changes.map(verify))).toEqual([undefined, 'act_foreign', 'act_expired', 'act_altered'])
})

test('the signed text covers the receiver, the expiry and the installation', () => {
  for (const change of [{ receiver: copy.owner }, { expiryMs: 60_001 }, { instance: 'there' }])
    expect(secretCopyMessage({ ...copy, ...change })).not.toBe(secretCopyMessage(copy))
})
