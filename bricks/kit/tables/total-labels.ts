import { hasLetter, unicodePattern } from '../standards/unicode/pattern'

const TOTAL_WORDS =
  'tota(?:ls?|les?|ux|al|lt|is)|(?:sub|grand|delt|tussen)-?tota\\p{L}+|(?:gesamt|zwischen|end|teil|del)?summ(?:e|a|en)|sum|suma|soma|somme|' +
  '(?:ins)?gesamt|zusammen|^ensemble|razem|ogółem|łącznie|celkem|spolu|součet|összesen|ukupno|skupaj|yhteensä|kokku|kopā|iš viso|i alt|' +
  'samtals|toplam|jumlah|tổng(?: cộng)?|итого?|всего|усього|всього|разом|общо|σύνολο|المجموع|الإجمالي|סה"כ|कुल|รวม'
/** These scripts do not separate words. */
const TOTAL_SIGNS = '[合总總小][计計]|総計|总额|[합총소]계'
const QUALIFIER = '(?:grand|sub|sous|gran|general|général|geral|generale|genel|ara|overall)'

/** A label that says nothing but “total”. */
export const TOTAL = unicodePattern(
  new RegExp(`^[^\\p{L}\\d]*(?:${QUALIFIER}[ -])?(?:${TOTAL_WORDS}|${TOTAL_SIGNS})(?: ${QUALIFIER})?[^\\p{L}\\d]*$`, 'iu'),
)
const MENTIONS_TOTAL = unicodePattern(new RegExp(`(?<!\\p{L})(?:${TOTAL_WORDS}|gesamt\\p{L}+|\\p{L}+summe)(?!\\p{L})|${TOTAL_SIGNS}`, 'iu'))
/** Tells the label of a subtotal from those of other totals. */
export const SUBTOTAL = /sub|sous|zwischen|teil|tussen|^del|ara |小|소/i
/** The label of a row with the mean of the others. */
export const AVERAGE = /^(?:average|avg|mean|durchschnitt|mittel(?:wert)?|moyenne|promedio|m[eé]dia|gemiddelde?)\W*$/i

/** Labels that name a total only if the number is a sum. */
export const ALL_ITEMS = unicodePattern(
  /^(?:(?:all|alle|tous|toutes|todos|todas|tutti|overall|combined|aggregate|consolidated|world|global|net|tot|ttl|ytd)(?!\p{L})|[Σ∑計计]$)/iu,
)
/** A name such as “World Bank” or “All Saints”, which may start like one of {@link ALL_ITEMS}. */
export const PROPER_NAME = unicodePattern(/^\p{L}+ \p{Lu}\p{Ll}/u)
/** Labels that are also the name of a currency, a place or a person. */
export const HOMONYM = /^s[uo]m(?:me|a)?$/i
/** A name such as “Vanguard Total Stock Market”. */
export const INSIDE_NAME = unicodePattern(/\p{L}(?<!Grand|Sub|Net) Total \p{Lu}\p{Ll}/u)

/** Splits a name such as `TotalAssets` or `total_assets` into words. */
export const splitWords = (name: string): string => name.replace(unicodePattern(/(?<=\p{Ll})(?=\p{Lu})|_/gu).for(name), ' ')

/** Whether a text says that its row is a total, or may say so. */
export const isTotalLabel = (text: string): boolean => text.length <= 80 && hasLetter(text) && MENTIONS_TOTAL.test(splitWords(text))
