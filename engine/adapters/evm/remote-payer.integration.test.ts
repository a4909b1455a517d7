import { json } from 'node:stream/consumers'
import { createWalletClient, http, keccak256, numberToHex, parseTransaction, recoverTransactionAddress, serializeTransaction } from 'viem'
import { afterEach, describe, expect, onTestFinished, test } from 'vitest'
import { type Loopback, startLoopback } from '../http/loopback.fixture'
import { startAnvil } from './anvil'
import { payerOf } from './payer'
import { remotePayer } from './remote-payer'
import type { UnsignedTransaction } from './serialize-transaction'

const own = payerOf(keccak256('0x01'))
const other = payerOf(keccak256('0x02'))
const common = { chainId: 420_420_419, to: other.address, data: '0x1234', value: 0n, nonce: 0, gas: 50_000n } as const
const typed = { ...common, type: 'eip1559', maxFeePerGas: 2_000_000_000n, maxPriorityFeePerGas: 0n } as const
const legacy = { ...common, type: 'legacy', gasPrice: 2_000_000_000n } as const

let service: Loopback | undefined
let authorization: string | undefined
afterEach(() => service?.close())

/** A signer that always gives this answer. */
async function answering(reply: object | string, status = 200) {
  service = await startLoopback(async (request, response) => {
    const { id } = (await json(request)) as { id: number }
    authorization = request.headers.authorization
    if (typeof reply === 'string') response.writeHead(status, { 'content-type': 'text/html' }).end(reply)
    else response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify({ jsonrpc: '2.0', id, ...reply }))
  })
  return remotePayer(`http://phat:a-secret@${service.host}/a-secret`, own.address)
}

describe.each<UnsignedTransaction>([typed, legacy])('a transaction of the type $type', (transaction) => {
  test('is signed by a real node that holds the key', async () => {
    const anvil = await startAnvil({ chainId: common.chainId, accounts: 1 })
    onTestFinished(() => anvil.stop())
    const [address = '0x'] = await createWalletClient({ transport: http(anvil.url) }).getAddresses()
    const raw = await remotePayer(anvil.url, address).sign(transaction)
    expect(await recoverTransactionAddress({ serializedTransaction: raw as `0x02${string}` })).toBe(address)
    expect(parseTransaction(raw)).toMatchObject({ type: transaction.type, chainId: common.chainId, data: '0x1234', gas: 50_000n })
    await expect(remotePayer(anvil.url, own.address).sign(transaction)).rejects.toMatchObject({ code: 'signer_refused', retry: true })
  })

  test('is taken from an answer in Geth’s form, and the URL’s password is sent as a header', async () => {
    const raw = await own.sign(transaction)
    expect(await (await answering({ result: { raw, tx: {} } })).sign(transaction)).toBe(raw)
    expect(authorization).toBe(`Basic ${btoa('phat:a-secret')}`)
  })

  test('gets the lower s where the signer gave the higher', async () => {
    const raw = await own.sign(transaction)
    const { r = '0x', s = '0x', yParity = 0 } = parseTransaction(raw)
    const high = numberToHex(0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n - BigInt(s))
    const result = serializeTransaction(transaction, { r, s: high, v: BigInt(28 - yParity) })
    expect(await (await answering({ result })).sign(transaction)).toBe(raw)
  })

  test.each([
    ['for another chain', () => own.sign({ ...transaction, chainId: 1 }), /signs for chain 1, and was asked for chain 420420419/],
    ['with another nonce', () => own.sign({ ...transaction, nonce: 1 }), /not from 0x\w+, or not for the requested transaction/],
    ['with a value', () => own.sign({ ...transaction, value: 1n }), /not from 0x\w+, or not for the requested transaction/],
    ['by another key', () => other.sign(transaction), /not from 0x\w+, or not for the requested transaction/],
    ['not at all', () => serializeTransaction(transaction), /return a signed transaction/],
    ['as nothing', () => null, /return a signed transaction/],
  ])('is refused when it comes back signed %s', async (_, sign, message) => {
    const payer = await answering({ result: await sign() })
    await expect(payer.sign(transaction)).rejects.toMatchObject({ code: 'signer_wrong', message: expect.stringMatching(message) })
  })
})

test.each([
  [{ error: { code: -32_000, message: 'No unlocked account matches the Sender' } }, 400, /does not sign for 0x\w+: “No unlocked account/],
  [{ message: 'Host not authorized.' }, 403, /responded with HTTP status 403/],
  ['<html>Sign in</html>', 200, /JSON/],
])('the answer %j with status %i is told without the signer’s secrets', async (reply, status, message) => {
  const fault = await (await answering(reply, status)).sign(typed).catch((error) => error)
  expect(fault.message).toMatch(message)
  expect(`${fault.message} ${fault.remedy} ${fault.cause}`).not.toContain('a-secret')
})

test('a signer that hangs is given up', async () => {
  service = await startLoopback(() => {})
  await expect(remotePayer(service.origin, own.address, 100).sign(typed)).rejects.toThrow(/timed out/)
})
