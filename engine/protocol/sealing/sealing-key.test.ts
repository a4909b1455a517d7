import { expect, test } from 'vitest'
import { signerOf } from '../../adapters/vault/keys'
import { deriveSealingKeyPair, encrypt } from './hpke'
import { signSealingKey, verifyRecipients } from './sealing-key'

const NODE_KEY = `0x${'ab'.repeat(32)}` as const
const OTHER_KEY = `0x${'cd'.repeat(32)}` as const

test('a node’s sealing key never changes, and depends on the letters of its private key', async () => {
  const { publicKey } = await deriveSealingKeyPair(NODE_KEY)
  expect(publicKey).toBe(
    '0x04ee2471c2f322534da3162a4f366b58410142353b63948f9f57ca1a058231319b0b94e4a23605af56bd4b7a1e2f07b8689ad404f583eb6426004f7a601bf051f5',
  )
  expect((await deriveSealingKeyPair(OTHER_KEY)).publicKey).not.toBe(publicKey)
})

test('a ciphertext opens only unaltered, with its key and its associated data', async () => {
  const [own, other] = await Promise.all([deriveSealingKeyPair(NODE_KEY), deriveSealingKeyPair(OTHER_KEY)])
  const ciphertext = await encrypt('\ufeffschlüssel', 'scope', own.publicKey)
  expect(await own.decrypt(ciphertext, 'scope')).toBe('\ufeffschlüssel')
  expect(await own.decrypt(ciphertext, 'other scope')).toBeNull()
  expect(await other.decrypt(ciphertext, 'scope')).toBeNull()
  expect(await own.decrypt(`${ciphertext}00`, 'scope')).toBeNull()
  expect(await own.decrypt('0x04', 'scope')).toBeNull()
})

test('every operator needs a sealing key that its own address has signed', () => {
  const [node, other] = [signerOf(NODE_KEY), signerOf(OTHER_KEY)]
  const operator = { name: 'Ada', address: node.address }
  const signed = signSealingKey(node, '0x04aa')
  const verify = (sealingKey?: typeof signed) => () =>
    verifyRecipients([operator], [{ address: node.address, about: sealingKey ? { sealingKey } : {} }])
  expect(verify(signed)()).toEqual([{ ...operator, sealingKey: '0x04aa' }])
  expect(verify()).toThrow('has no sealing key of Ada')
  for (const forged of [{ ...signed, publicKey: '0x04bb' }, signSealingKey(other, '0x04aa'), { ...signed, signature: '0x' }] as const)
    expect(verify(forged)).toThrow('The sealing key of Ada was not signed by')
})
