import { type Brick, compilePath, type ExecuteContext, type Json, type PortValues, type VersionDifference } from '../kit'
import { PREVIEW, type Reading, releasedTwice } from '../kit/releases/reader-rules'
import { type CheckedSelectConfig, type JsonSelectConfig, jsonSelectConfig, TYPE_SETTINGS } from './config'
import { checkItems, readsItems } from './items'
import { select } from './select'
import { asJson, selectFromMatches } from './take-from'

/** Returns versions 1 to 3. */
export const earlierVersions = (newest: Brick): Brick[] => [
  uncheckedVersion(newest, 1),
  uncheckedVersion(newest, 2),
  {
    ...newest,
    version: 3,
    replaced: { differs: doubtRisk, upgrade },
    ...releasedTwice('json-select', ({ config, inputs }: ExecuteContext<CheckedSelectConfig, never>, reading) =>
      select(asJson(inputs.json), config, reading),
    ),
  },
]

/** Versions 1 and 2 silently ignore missing data. Version 1 also visits object members with integer names before the others. */
const uncheckedVersion = (newest: Brick, version: 1 | 2): Brick => ({
  ...newest,
  version,
  config: jsonSelectConfig,
  settingConditions: TYPE_SETTINGS,
  replaced: {
    upgrade,
    differs(config: JsonSelectConfig, settings, workflow) {
      const risk = missingDataRisk(config)
      const hasOtherOrder = version === 1 && risk !== undefined && config.path.includes('.*')
      const order = hasOtherOrder && 'Version 3 also keeps the source’s order for keys such as “2025”.'
      return [risk, order, doubtRisk(config, settings, workflow)].filter(Boolean).join(' ') || undefined
    },
  },
  data: {
    ...newest.data,
    previewSelection: (config: JsonSelectConfig, json) => selectUnchecked(asJson(json), config, PREVIEW, version).value,
  },
  ...releasedTwice('json-select', ({ config, inputs }: ExecuteContext<JsonSelectConfig, never>, reading) =>
    selectUnchecked(asJson(inputs.json), config, reading, version),
  ),
})

function selectUnchecked(json: Json, config: JsonSelectConfig, reading: Reading, version: 1 | 2): PortValues {
  const path = compilePath(config.path)
  const values = version === 1 ? path.select(json) : path.selectInOrder(json)
  const matches = readsItems(config) ? path.selectWithGaps(json).flatMap((entry) => ('gap' in entry ? [] : [entry])) : []
  const totals = checkItems(json, matches, config, reading)
  return selectFromMatches(
    totals.size === 0 ? values : matches.filter((match) => !totals.has(match)).map(({ value }) => value),
    config,
    reading,
  )
}

/** Version 4 requires a path, so an upgrade writes out the earlier default. */
const upgrade = (settings: Readonly<Record<string, unknown>>) => ({ path: '$.price', ...settings })

const doubtRisk: VersionDifference<JsonSelectConfig>['differs'] = ({ as, take }, _, workflow) => {
  if (as !== 'decimal' || workflow?.expectsReaderChecks) return undefined
  const doubt = take === 'all' ? 'an item that may be a total' : 'a fill value such as -999'
  return `This version only warns about ${doubt}; version 4 refuses it.`
}

function missingDataRisk({ path, take }: JsonSelectConfig): string | undefined {
  if (take === 'all')
    return 'This version outputs an empty list for a missing path and drops items that lack the field, so a total can be too low; version 3 fails in both cases.'
  return take !== 'one' && /[*:?]|\.\./.test(path)
    ? `This version takes a neighbouring item if the ${take} item lacks the field; version 3 fails instead.`
    : undefined
}
