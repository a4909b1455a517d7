/** The part of `phat funds` for Substrate chains, where the installation has one account: the relayer. */
import { setTimeout as sleep } from 'node:timers/promises'
import { formatUnits, type Hex, parseUnits } from 'viem'
import * as z from 'zod'
import { Fault } from '../../bricks/kit'
import { encodeSs58 } from '../../bricks/kit/chains/ss58'
import { EVENTS_KEY } from '../adapters/substrate/split-events'
import type { Signer, SubstrateChain } from '../interfaces'
import { readBalance } from '../protocol/polkadot/account-state'
import { accountOfKey, publicKeyOf } from '../protocol/polkadot/accounts'
import { priceCall } from '../protocol/polkadot/costs'
import { checkWritable } from '../protocol/polkadot/dialect'
import { readConstant } from '../protocol/polkadot/encode-call'
import { ERA_BLOCKS, extrinsicHash, prepareExtrinsic } from '../protocol/polkadot/extrinsic'
import { readExtrinsicResult } from '../protocol/polkadot/extrinsic-result'
import { transferCall } from '../protocol/polkadot/step-call'
import { UsageError } from './command'

interface SubstrateAccount {
  chain: SubstrateChain
  relayer: Signer
}

const FINAL_WITHIN_MS = 600_000
const POLL_MS = 1_000

const formatAmount = ({ settings: { token } }: SubstrateChain, planck: bigint) => `${formatUnits(planck, token.decimals)} ${token.symbol}`
const refusal = (message: string, remedy: string) => new Fault('withdrawal_refused', message, { remedy })

/** Returns the relayer’s address and free balance on each chain, as lines to print and as data. */
export async function listSubstrateFunds(accounts: readonly SubstrateAccount[]) {
  const rows = await Promise.all(
    accounts.map(async ({ chain, relayer }) => {
      const { id, name, token, ss58Prefix } = chain.settings
      const account = accountOfKey(publicKeyOf(relayer))
      const address = encodeSs58(account, ss58Prefix)
      const { balancePlanck, problem } = await chain
        .head()
        .then(({ hash }) => readBalance(chain, account, hash))
        .then(
          ({ free }) => ({ balancePlanck: String(free), problem: null }),
          (error: unknown) => ({ balancePlanck: null, problem: Fault.from(error).message }),
        )
      const balance = balancePlanck === null ? problem : formatAmount(chain, BigInt(balancePlanck))
      return {
        lines: [`${name} (${id})`, `  relayer   ${address}  ${balance}`],
        account: { chain: id, name, role: 'relayer', address, token, balancePlanck, problem },
      }
    }),
  )
  return { lines: rows.flatMap(({ lines }) => lines), accounts: rows.map(({ account }) => account) }
}

/** Parses an amount in the chain’s token. More decimals than the token has are refused instead of rounded. */
function parseAmount({ settings: { token } }: SubstrateChain, amount: string): bigint {
  if ((amount.split('.')[1] ?? '').length <= token.decimals) return parseUnits(amount, token.decimals)
  throw new UsageError(`${token.symbol} has ${token.decimals} decimals, and “${amount}” has more.`)
}

/**
 * Withdraws from the relayer, or without `isConfirmed` says what it would send. The existential deposit always stays, because an emptied
 * account’s nonce starts again at 0, which would make its old extrinsics valid again.
 * @throws {Fault} `withdrawal_refused`, `not_mined_yet`, `chain_not_writable`.
 */
export async function withdrawOnSubstrate({ chain, relayer }: SubstrateAccount, amount: string, to: Hex, isConfirmed: boolean) {
  const { id, name, genesis, ss58Prefix } = chain.settings
  const signer = accountOfKey(publicKeyOf(relayer))
  const transfer = { chain: id, from: encodeSs58(signer, ss58Prefix), to: encodeSs58(to, ss58Prefix) }
  const [at, head] = await Promise.all([chain.final(), chain.head()])
  const runtime = await chain.runtimeAt(head.hash)
  checkWritable(runtime.metadata)
  const { free } = await readBalance(chain, signer, head.hash)
  const { fee } = await priceCall({ chain, runtime, at: head }, transferCall(runtime.metadata, to, free))
  // The fee may rise until the extrinsic is included.
  const maxFee = fee + fee / 10n
  const available = free - maxFee - readConstant(runtime.metadata, 'Balances', 'ExistentialDeposit')
  const planck = amount === 'all' ? available : parseAmount(chain, amount)
  if (planck <= 0n || planck > available)
    throw refusal(
      `${transfer.from} has ${formatAmount(chain, free)} on ${name}, of which ${formatAmount(chain, available > 0n ? available : 0n)} can be withdrawn.`,
      'Withdraw less. The fee and the existential deposit must remain.',
    )
  const transferText = `${formatAmount(chain, planck)} from ${transfer.from} to ${transfer.to} on ${name}`
  const outputJson = { ...transfer, planck: String(planck) }
  if (!isConfirmed)
    return {
      outputText: `This would send ${transferText}, for a fee of up to ${formatAmount(chain, maxFee)}.\nNothing was sent. Add --yes to send it.`,
      outputJson: { ...outputJson, hash: null },
    }

  // The node’s count includes the engine’s extrinsics that are still in the pool.
  const nonce = z.int().parse(await chain.request('system_accountNextIndex', [transfer.from]))
  const unsigned = prepareExtrinsic(transferCall(runtime.metadata, to, planck), { runtime, genesis, at, signer, nonce })
  const raw = unsigned.withSignature(relayer.sign(unsigned.digest))
  const hash = extrinsicHash(raw)
  console.error(`Signed as ${hash}. Waiting for a finalized block.`)
  const { number, error } = await untilFinal(chain, { raw, signer, signedAt: at.number })
  if (error) throw refusal(`The transfer ${hash} failed with ${error}.`, 'Only the fee was paid. Check the amount and the recipient.')
  return { outputText: `Sent ${transferText}: ${hash} in block ${number}.`, outputJson: { ...outputJson, hash } }
}

/** Submits an extrinsic and finds it in the finalized blocks. Once a node may have it, no error may read as if a retry were safe. */
async function untilFinal(chain: SubstrateChain, { raw, signer, signedAt }: { raw: Hex; signer: Hex; signedAt: number }) {
  const { name } = chain.settings
  let [attempts, isSent, next, lastError] = [0, false, signedAt + 1, '']
  for (const untilMs = performance.now() + FINAL_WITHIN_MS; performance.now() < untilMs; await sleep(POLL_MS)) {
    let rejection: string | undefined
    try {
      if (!isSent) attempts++
      if (!isSent) rejection = await chain.submit(raw)
      isSent = true
      for (const final = await chain.final(); !rejection && next <= final.number; next++) {
        const result = await resultIn(chain, next, raw, signer)
        if (result) return { number: next, error: result.error }
      }
    } catch (error) {
      const { message } = Fault.from(error)
      if (message !== lastError) console.error(message)
      lastError = message
    }
    // With several nodes or attempts, a rejection may mean that an earlier submission has been included.
    if (rejection && attempts === 1 && chain.settings.rpcUrls.length === 1)
      throw refusal(`${name} rejected the transfer: ${rejection}.`, 'Nothing was sent. Try again.')
    if (next > signedAt + ERA_BLOCKS) throw refusal(`The transfer expired before ${name} included it.`, 'Nothing was sent. Try again.')
  }
  throw new Fault('not_mined_yet', `${name} has not finalized ${extrinsicHash(raw)} yet.`, {
    remedy: 'It may still be included. Check the relayer’s balance before you withdraw again.',
  })
}

async function resultIn(chain: SubstrateChain, number: number, raw: Hex, signer: Hex) {
  const block = await chain.block(number)
  if (!block) throw new Fault('block_missing', `${chain.settings.name} has no block ${number} yet.`, { remedy: 'Wait.', retry: true })
  const index = (await chain.extrinsics(block.hash)).indexOf(raw)
  if (index < 0) return undefined
  const [{ metadata }, events] = await Promise.all([chain.runtimeAt(block.parentHash), chain.storage(EVENTS_KEY, block.hash)])
  return readExtrinsicResult(metadata, events ?? '0x', { index, signer, executes: false })
}
