import { formatEther, isAddress, parseEther, zeroAddress } from 'viem'
import { fundLocal } from '../../adapters/evm'
import { LOCAL_CHAIN } from '../../host/node/chains'
import { type NodeFolder, openFolder } from '../../host/node/folder'
import { requireCompleteJournal } from '../../host/node/incomplete-journal'
import { findHolder, lockFolder } from '../../host/node/lock'
import { allowAnyOwner, readPolicy } from '../../host/node/policy'
import { openPoolAccount, type PoolAccount, poolRefusal } from '../../host/node/pool/account'
import { findDoubleSigning } from '../../host/node/pool/double-signing'
import { fetchPool, isBonded, parsePool, readJoinedPool, recordBond } from '../../host/node/pool/find-pool'
import { type ConnectionFlags, readSettings, requireInstallation, saveSettings, withFlags } from '../../host/node/settings'
import { chainNumber } from '../../protocol/attest/families'
import { encodeJoin, encodeLeave, encodeSlash, encodeWithdraw, joinDigest } from '../../protocol/settle/pool'
import { EXIT, UsageError } from '../command'
import { readPlain } from '../read-graph'
import { CONNECTION_OPTIONS, migrationsDir, parseNodeArgs, readConnection } from './options'

const POOL_OPTIONS = { ...CONNECTION_OPTIONS, pool: { type: 'string' }, yes: { type: 'boolean' } } as const
const FAUCET_OPTIONS = { ...POOL_OPTIONS, faucet: { type: 'boolean' } } as const
/** Rollups charge a fee for a transaction’s data on top of its gas, so a withdrawal leaves this much behind. */
const DATA_FEE_RESERVE_WEI = parseEther('0.00001')

const formatCoins = (wei: bigint): string => `${formatEther(wei)} ${wei === parseEther('1') ? 'coin' : 'coins'}`
const formatDate = (ms: number): string => `${new Date(ms).toISOString().slice(0, 16).replace('T', ' ')} UTC`

/** Opens the pool that `--pool` names, or else the one that `prefer` says: the installation’s, or the one that the node joined. */
async function openPool(
  folder: NodeFolder,
  flags: ConnectionFlags,
  pool: string | undefined,
  prefer: 'installation' | 'joined',
): Promise<PoolAccount> {
  const settings = withFlags(readSettings(folder), flags)
  const known = pool === undefined ? (prefer === 'joined' ? readJoinedPool(folder) : null) : parsePool(pool)
  return openPoolAccount(folder, settings, known ?? (await fetchPool(requireInstallation(settings))))
}

/** Remembers `--at` and `--rpc` for the first start. A running node owns its settings. */
function rememberFlags(folder: NodeFolder, flags: ConnectionFlags): void {
  if (findHolder(folder)) return
  const lock = lockFolder(folder, 'join-pool')
  try {
    saveSettings(folder, withFlags(readSettings(folder), flags))
  } finally {
    lock.release()
  }
}

/** Returns what the account lacks to send `valueWei`, as a sentence, after using the faucet if that is wanted. */
async function findShortfall(account: PoolAccount, valueWei: bigint, useFaucet = false): Promise<string | undefined> {
  const { pool, chain, address } = account
  const { balanceWei, neededWei } = await account.funds(valueWei)
  if (balanceWei >= neededWei) return
  const isLocal = pool.chain === LOCAL_CHAIN
  if (useFaucet && !isLocal) throw poolRefusal(`${pool.chain} has no faucet.`, `Send coins to ${address} instead.`)
  if (useFaucet) {
    await fundLocal(chain.settings.rpcUrls[0] ?? '', address, neededWei + parseEther('1')).catch(() => {
      throw poolRefusal(`The RPC node of ${pool.chain} gives no coins.`, `Send coins to ${address} instead.`)
    })
    return
  }
  const missing = formatCoins(neededWei - balanceWei)
  return `Send at least ${missing} to ${address} on ${pool.chain}${isLocal ? ', or add --faucet to get them from the local chain' : ''}.`
}

/** Returns whether to send. Without `--yes`, it says how to go on instead. @throws {Fault} `node_pool_refused` if funds are short. */
async function confirm(account: PoolAccount, valueWei: bigint, flags: { yes?: boolean; faucet?: boolean }): Promise<boolean> {
  const shortfall = await findShortfall(account, valueWei, flags.faucet)
  if (flags.yes && shortfall) throw poolRefusal('The node’s account has too few coins.', shortfall)
  if (!flags.yes) console.log(`\nNothing was sent. ${shortfall ? `${shortfall} Then run` : 'Run'} the command again with --yes.`)
  return flags.yes === true
}

/** `phat node join-pool` */
export async function joinPool(args: string[]): Promise<number> {
  const { values, dir } = parseNodeArgs(args, FAUCET_OPTIONS)
  const folder = openFolder(dir)
  // An invalid policy must stop the command before it pays.
  readPolicy(folder.paths.policy)
  const connection = readConnection(values)
  const account = await openPool(folder, connection, values.pool, 'installation')
  const { pool, address } = account
  const { status, bondWei, nonce, withdrawableAtMs } = await account.bondOf(address)
  rememberFlags(folder, connection)
  recordBond(folder, pool, status)
  if (status === 'slashed') throw poolRefusal('This key was slashed, and cannot join again.', 'Create a new node with “phat node init”.')
  await requireCompleteJournal(folder, migrationsDir, isBonded(status))
  if (status === 'leaving')
    throw poolRefusal(
      'This node is leaving the pool.',
      `Run “phat node withdraw” after ${formatDate(withdrawableAtMs ?? 0)}, and join again.`,
    )
  if (status === 'active') {
    console.log(`${address} is already in the pool ${pool.chain}:${pool.address}.`)
    if (!values.yes) return EXIT.ok
  } else {
    console.log(`Pool     ${pool.chain}:${pool.address}, verified as the Phat Bricks Pool contract
Bond     ${formatCoins(bondWei)} of ${pool.chain}, returned 14 days after you leave
Account  ${address}, which holds ${formatCoins(await account.chain.balanceWei(address))}

You lose the bond if this key signs two different reports for one run. That happens if two nodes run with the key, if you restore an old
copy of the node’s folder, or if the key is stolen. Being offline costs nothing. The pool pays you nothing.
Joining lets any owner use this node, up to the daily limits in policy.json.`)
    if (!(await confirm(account, bondWei, values))) return EXIT.ok
    const digest = joinDigest({ chainId: chainNumber(pool.chain), pool: pool.address, node: address, payer: address, nonce })
    recordBond(folder, pool, 'active')
    const hash = await account.send({ to: pool.address, data: encodeJoin(address, folder.signer.sign(digest)), valueWei: bondWei })
    console.log(`\nJoined the pool in transaction ${hash}.`)
  }
  const { requestsPerDay, totalRequestsPerDay } = allowAnyOwner(folder.paths.policy)
  console.log(`The node admits any owner, with ${requestsPerDay} requests a day for each and ${totalRequestsPerDay} in total.`)
  if (!findHolder(folder)) console.log('Start it with: phat node start')
  return EXIT.ok
}

/** `phat node leave-pool` */
export async function leavePool(args: string[]): Promise<number> {
  const { values, dir } = parseNodeArgs(args, POOL_OPTIONS)
  const folder = openFolder(dir)
  const account = await openPool(folder, readConnection(values), values.pool, 'joined')
  const { pool, address } = account
  const { status } = await account.bondOf(address)
  recordBond(folder, pool, status)
  if (!isBonded(status))
    throw poolRefusal(`${address} ${status === 'none' ? 'is not in the pool' : 'was slashed'}.`, 'It has no bond to get back.')
  if (status === 'active') {
    console.log('After leaving, owners can no longer draw this node. Keep it running until the owners of its deployments have replaced it.')
    console.log('The bond stays locked for 14 days, and can be slashed until it is withdrawn.')
    if (!(await confirm(account, 0n, values))) return EXIT.ok
    console.log(`\nLeft the pool in transaction ${await account.send({ to: pool.address, data: encodeLeave(address) })}.`)
  }
  const { withdrawableAtMs } = await account.bondOf(address)
  console.log(
    `Collect the bond with “phat node withdraw” ${withdrawableAtMs === null ? 'in 14 days' : `after ${formatDate(withdrawableAtMs)}`}.`,
  )
  return EXIT.ok
}

/** `phat node withdraw` */
export async function withdraw(args: string[]): Promise<number> {
  const { values, dir } = parseNodeArgs(args, { ...POOL_OPTIONS, to: { type: 'string' } })
  const { to } = values
  if (to !== undefined && (!isAddress(to) || to === zeroAddress)) throw new UsageError('--to is not an address, or its checksum is wrong.')
  const folder = openFolder(dir)
  const account = await openPool(folder, readConnection(values), values.pool, 'joined')
  const { pool, chain, address } = account
  const { status, bondWei, withdrawableAtMs, payer } = await account.bondOf(address)
  recordBond(folder, pool, status)
  const isDue = withdrawableAtMs !== null && withdrawableAtMs <= Math.max((await chain.head()).timeMs, Date.now())
  const why = withdrawableAtMs === null ? `${address} has no bond to collect.` : `The bond is locked until ${formatDate(withdrawableAtMs)}.`
  const state = status === 'active' ? 'The node is still in the pool.' : why
  if (!isDue && to === undefined)
    throw poolRefusal(
      state,
      status === 'active' ? 'Run “phat node leave-pool” first.' : 'Add --to ADDRESS to send the account’s other coins.',
    )
  console.log(isDue ? `The bond of ${formatCoins(bondWei)} goes back to ${payer}.` : state)
  if (to !== undefined) console.log(`All coins of ${address} on ${pool.chain} go to ${to}.`)
  if (!values.yes) {
    console.log('\nNothing was sent. Run the command again with --yes.')
    return EXIT.ok
  }
  if (isDue) {
    console.log(`Collected the bond in transaction ${await account.send({ to: pool.address, data: encodeWithdraw(address) })}.`)
    recordBond(folder, pool, 'none')
  }
  if (to === undefined) return EXIT.ok
  const wei = (await chain.balanceWei(address)) - DATA_FEE_RESERVE_WEI
  if (wei <= 0n) throw poolRefusal(`${address} has no coins to send.`, 'No action is needed.')
  console.log(`Sent the coins in transaction ${await account.send({ to, data: '0x', valueWei: wei, withinWei: wei })}.`)
  return EXIT.ok
}

/** `phat node slash` */
export async function slash(args: string[]): Promise<number> {
  const { values, positionals, dir } = parseNodeArgs(args, FAUCET_OPTIONS, 2)
  if (positionals.length === 0) throw new UsageError('Specify two evidence files, or a phat.offence file.')
  const proofs = findDoubleSigning(await Promise.all(positionals.map(readPlain)))
  const account = await openPool(openFolder(dir), readConnection(values), values.pool, 'installation')
  const bonded = []
  for (const proof of proofs) {
    const { status, bondWei } = await account.bondOf(proof.node)
    const hasBond = isBonded(status)
    const outcome = hasBond ? `It loses ${formatCoins(bondWei)}, half of them to ${account.address}.` : 'It has no bond in this pool.'
    const { run, slot } = proof.reports[0].report
    console.log(
      `${proof.node} signed two reports for slot ${slot} of run ${run}. ${status === 'slashed' ? 'It is already slashed.' : outcome}`,
    )
    if (hasBond) bonded.push(proof)
  }
  if (bonded.length === 0) throw poolRefusal('There is no bond to slash.', 'If the key is in another pool, name that with --pool.')
  if (!(await confirm(account, 0n, values))) return EXIT.ok
  for (const { node, reports } of bonded)
    console.log(`Slashed ${node} in transaction ${await account.send({ to: account.pool.address, data: encodeSlash(node, ...reports) })}.`)
  return EXIT.ok
}
