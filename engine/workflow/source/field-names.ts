import type { Step } from '../../../bricks/kit/confirmed/path'
import { monthOf } from '../../../bricks/kit/time/calendar-names'

/** What the names of fields suggest. They only shape a proposal, and no run depends on them. Each is tested on lower-case words. */

/** A name that says what thing a row is about. */
export const THING_NAME =
  /(?:^| )(?:symbol|ticker|pair|currency|asset|coin|token|market|inst id|product id|isin|slug|country|station|wallet|account|metal|commodity|product|parameter|indicator|tenor|team|race|geo|area|region|zone|site|city)(?: code| name| id)?$|^(?:code|name|label|item)$/

/** A name whose value identifies a row, which may be a thing or an entry of a series. */
export const ID_NAME = /\b(?:id|code|no|nr|number|type|key|index|position)\b/

/** A name whose text changes in the ordinary course of things, so that it is no check, and a label only as a last resort. */
export const CHANGING_NAME =
  /\b(?:statu[st]|quality|qualifier|revision|(?:market|trading|order|game|match) state|phase|session|hours|trend|direction|(?:delta|change|move\w*|tick|up ?down) (?:indicator|symbol|code)|sentiment|signal|side|rank|pos|leader|winner|category|condition|weather|sky|precip\w*|wind dir\w*|summary|description|icon|comment|note|remark|url|link|hash|signature|cap|flag|source name|(?:quote|market) id)\b/

/** A name of an amount, which is no label even if it is a whole number. */
export const QUANTITY_NAME = /size|qty|quantity|amount|volume|count\b|price|value|balance|weight|^$/

/** A name of a result that is counted. */
export const SCORE_NAME = /\b(?:scores?|goals|points|home|away|votes|seats)\b/

/** Returns the month that a key such as “Aug” names. */
export const monthOfKey = (key: Step | undefined): number | undefined =>
  typeof key === 'string' ? monthOf(key.toLowerCase().replace(/\.$/, '')) : undefined
