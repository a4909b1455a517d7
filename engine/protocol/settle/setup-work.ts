// The transactions that a new chain’s funds pay for.

import { DEFAULT_COMMITTEE_SIZE } from '../committee/default-terms'
import type { Generation } from '../deploy/terms'
import { FEED_DELIVERY_GAS, feedMultiplierFor, firstGasToCover } from './gas'
import type { Work } from './surcharges'
import { type Metering, repeatWork, sumWork, uploadWork, workOf, worksOf } from './write-cost'

/** The number of feed updates, after the first value, that the relayer’s suggested balance pays for. Half of it counts as low. */
export const FUNDED_UPDATES = 100
/** The fee limit of a setup or a check is this multiple of its estimate, which leaves room for a rising gas price. */
export const FEE_LIMIT_FACTOR = 2n
/** The default gas limit of Contract write. The check’s calls need less, but a node may fail to estimate a call that leaves much unused. */
export const CALL_DELIVERY_GAS = 200_000

const TRANSFER = { gas: 21_000, transactions: 1, bytes: 128 }
/** The first write to a first-generation feed, from which the setup derives the chain’s `deliveryMultiplier`. */
const FIRST_DELIVERY = { gas: 48_000, reads: 2, writes: 2, newSlots: 2, bytes: 0 }

const unusedGas = (gas: number): Work => ({ gas, bytes: 0, transactions: 0 })
const expectedMultiplier = (metering: Metering) => feedMultiplierFor(workOf(metering, FIRST_DELIVERY).gas) ?? 1
const feedWorks = (metering: Metering, n: number, generation: Generation) =>
  worksOf(metering, { n, generation, isFeed: true, keepsAll: true, deliveryGas: FEED_DELIVERY_GAS })

/**
 * Returns the work of `phat check-chain`: a feed, a signer set, three reports and two empty transfers. `reserved` adds the gas that a
 * report gives its receiver, which its limit must cover even if it is not used.
 */
export function checkWork(
  metering: Metering,
  n: number,
  generation: Generation,
  deliveryMultiplier = expectedMultiplier(metering),
): Record<'expected' | 'reserved', Work> {
  const { feed, signerSet, firstValue } = feedWorks(metering, n, generation)
  // A call costs about as much as a first-generation update, because the anchor stores the status of both.
  const others = repeatWork(2, sumWork([feedWorks(metering, n, 1).value, workOf(metering, TRANSFER)]))
  const expected = sumWork([feed, signerSet, firstValue, others, ...(generation === 2 ? [uploadWork(metering, 'feed')] : [])])
  return { expected, reserved: sumWork([expected, unusedGas(CALL_DELIVERY_GAS * deliveryMultiplier)]) }
}

/**
 * Returns the work that a new chain’s relayer must be able to pay for: the setup’s test, which `registrars` sign, and a feed of either
 * generation with its first value and {@link FUNDED_UPDATES} updates. A balance must cover a transaction’s whole gas limit in advance.
 */
export function relayerWork(metering: Metering, registrars: number): Work {
  const trial = feedWorks(metering, registrars, 1)
  const trialForwarder = workOf(metering, { gas: 0, bytes: 0, codeUploads: 1 })
  function firstFeed(generation: Generation): Work {
    const { feed, signerSet, firstValue, value } = feedWorks(metering, DEFAULT_COMMITTEE_SIZE, generation)
    const creation = generation === 2 ? sumWork([feed, uploadWork(metering, 'feed')]) : feed
    const lastLimit = unusedGas(FEED_DELIVERY_GAS * expectedMultiplier(metering))
    const all = sumWork([creation, signerSet, firstValue, repeatWork(FUNDED_UPDATES, value), lastLimit])
    // The relayer creates a feed only if its balance also covers these shares for the transactions that follow.
    const shares = firstGasToCover(DEFAULT_COMMITTEE_SIZE, { generation })
    return { ...all, gas: Math.max(all.gas, creation.gas * (1 + (shares.signerSet + shares.settlement) / shares.feed)) }
  }
  const [first, second] = [firstFeed(1), firstFeed(2)]
  return sumWork([trial.feed, trial.signerSet, trial.firstValue, trialForwarder, { ...second, gas: Math.max(first.gas, second.gas) }])
}
