import type { VersionDifference } from '../kit'
import { isAddressColumn } from '../kit/pay-list/asset-columns'
import { otherAssetsIn } from '../kit/pay-list/other-assets'
import { type SafeCallsV2Config, safeCallsV2Config } from './config'
import { payListOf } from './confirmed-list'

const PAYS_OTHER_ASSETS =
  'This version can pay a row for the chain’s coin, an NFT or another token in this job’s asset, and counts unread columns towards the list’s size limit; version 3 does neither.'

function confirmedOtherAssets(config: SafeCallsV2Config): string[] {
  return config.forEach ? otherAssetsIn(config.confirmedList?.currency ?? [], payListOf(config)) : []
}

/** How version 2 differs from the newest one. */
export const replacedV2: VersionDifference<SafeCallsV2Config> = {
  differs: (config) => (config.forEach && payListOf(config).reads.amounts.length > 0 ? PAYS_OTHER_ASSETS : undefined),
  misreads(config) {
    const [other] = confirmedOtherAssets(config)
    const paid = payListOf(config).reads.amounts[0]?.token
    return other && `The list was confirmed with ${other} as its currency, so this version pays that token’s rows in ${paid}.`
  },
  // Version 2 could confirm another token’s address as the currency, and ignored a column of addresses if another column was chosen.
  upgrade(settings) {
    const config = safeCallsV2Config.safeParse(settings).data
    if (!config?.confirmedList) return { ...settings }
    const { ignoredFields = [], ...confirmed } = config.confirmedList
    const others = confirmedOtherAssets(config)
    const ignored = ignoredFields.filter((field) => !isAddressColumn(field))
    if (others.length === 0 && ignored.length === ignoredFields.length) return { ...settings }
    const currency = confirmed.currency.filter((text) => !others.includes(text))
    return { ...settings, confirmedList: { ...confirmed, currency, ...(ignored.length > 0 && { ignoredFields: ignored }) } }
  },
}
