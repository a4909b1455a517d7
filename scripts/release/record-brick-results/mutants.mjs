// The hooks that instrument.mjs calls. They note which mutants would have changed a value, and run the one mutant that is switched on.

/** @typedef {{ infected: Set<number>, keys: Set<string>, compared: [any, any][], steps: number }} Trace */

export const MUTANTS_PER_SITE = 64
const MAX_COMPARED = 300

/** @type {Record<string, (a: any, b: any) => boolean>} */
const RELATIONS = { '<': (a, b) => a < b, '<=': (a, b) => a <= b, '>': (a, b) => a > b, '>=': (a, b) => a >= b }

/** Returns variants of a pattern that each lack one anchor, quantifier or word, or treat case differently. @param {RegExp} pattern */
function variantsOf({ source, flags }) {
  const edits = [...source.matchAll(/(?<![\\[])\^|(?<!\\)[$+*]|(?<![\\(])\?|\\b|(?<=[|:(])[a-z]{2,}|(?<=[{,])\d+(?=[,}])/g)].map(
    ({ 0: token, index }) => {
      const other = /\d/.test(token) ? `${Number(token) + 1}` : /^[a-z]/.test(token) ? `${token}_` : ({ '+': '*', '*': '+' }[token] ?? '')
      return [source.slice(0, index) + other + source.slice(index + token.length), flags]
    },
  )
  return [[source, flags.includes('i') ? flags.replace('i', '') : `${flags}i`], ...edits]
    .slice(0, MUTANTS_PER_SITE)
    .flatMap(([text = '', mode]) => {
      try {
        return [new RegExp(text, mode)]
      } catch {
        return []
      }
    })
}

export function createMutants() {
  /** @returns {Trace} */
  const emptyTrace = () => ({ infected: new Set(), keys: new Set(), compared: [], steps: 0 })
  let trace = emptyTrace()
  let active = -1
  /** @type {ReadonlySet<unknown>} */
  let killed = new Set()
  let maxSteps = Number.POSITIVE_INFINITY
  /** @type {Map<unknown, unknown>[]} */
  const caches = []
  /** @type {Map<number, RegExp[]>} */
  const variants = new Map()

  /** @param {number} site @param {number} nth @param {any} value @param {any} mutated */
  function choose(site, nth, value, mutated) {
    if (++trace.steps > maxSteps) throw new Error('The mutant does not end.')
    const mutant = site * MUTANTS_PER_SITE + nth
    if (active < 0 && value !== mutated && !killed.has(mutant)) trace.infected.add(mutant)
    return active === mutant ? mutated : value
  }
  /** @type {Set<number>} */
  const noted = new Set()
  /** @param {number} site @param {any} a @param {any} b */
  function noteOperands(site, a, b) {
    if (active >= 0 || trace.compared.length >= MAX_COMPARED || typeof a !== typeof b || noted.has(site)) return
    trace.compared.push([a, b])
    noted.add(site)
  }

  /** @type {Record<string, (site: number, ...args: any[]) => unknown>} */
  const hooks = {
    condition: (site, value) => choose(site, value ? 0 : 1, value, !value),
    fallback: (site, value) => choose(site, 0, value, value === null ? null : undefined),
    literal(site, value) {
      if (typeof value === 'number') return choose(site, 1, choose(site, 0, value, value + 1), value - 1)
      if (typeof value === 'bigint') return choose(site, 0, value, value + 1n)
      return choose(site, 0, value, typeof value === 'string' ? `${value}_` : typeof value === 'boolean' ? !value : value)
    },
    compare(site, operator, a, b) {
      noteOperands(site, a, b)
      const other = operator.length === 1 ? `${operator}=` : operator[0]
      const value = RELATIONS[operator]?.(a, b)
      // The two mutants move the boundary by one in each direction.
      const shifted = typeof b === 'number' ? RELATIONS[operator]?.(a, operator === '<' || operator === '>=' ? b - 1 : b + 1) : value
      return shifted === value ? choose(site, 0, value, RELATIONS[other]?.(a, b)) : choose(site, 1, value, shifted)
    },
    equal(site, a, b) {
      if (typeof a === 'number' || typeof a === 'string') noteOperands(site, a, b)
      return a === b
    },
    order(site, compare, a, b) {
      noteOperands(site, a, b)
      return compare(a, b)
    },
    math(site, name, ...args) {
      const value = Reflect.get(Math, name)(...args)
      const others =
        args.length > 1
          ? [args[0], args.at(-1)]
          : name === 'abs'
            ? args
            : [Math.floor, Math.ceil, Math.round].map((round) => round(args[0]))
      return others.reduce((chosen, other, nth) => choose(site, nth, chosen, other), value)
    },
    call(site, receiver, name, ...args) {
      const value = receiver[name](...args)
      const isSame = Array.isArray(value) && value.length === receiver.length && value.every((item, at) => item === receiver[at])
      return isSame ? value : choose(site, 0, value, receiver)
    },
    key(site, table, key) {
      if (table.has?.(key) || table.includes?.(key) || Object.hasOwn(Object(table), key)) trace.keys.add(`${site} ${key}`)
      return key
    },
    pattern(site, pattern) {
      const mutated = variants.get(site) ?? variantsOf(pattern)
      variants.set(site, mutated)
      const exec = (/** @type {string} */ text) => {
        const { lastIndex } = pattern
        const match = RegExp.prototype.exec.call(pattern, text)
        if (text.length > 500 || (active >= 0 && Math.floor(active / MUTANTS_PER_SITE) !== site)) return match
        for (const [nth, variant] of mutated.entries()) {
          const mutant = site * MUTANTS_PER_SITE + nth
          if (active < 0 ? killed.has(mutant) || trace.infected.has(mutant) : active !== mutant) continue
          variant.lastIndex = lastIndex
          const other = variant.exec(text)
          if (choose(site, nth, match?.[0], other?.[0]) === match?.[0]) continue
          pattern.lastIndex = variant.lastIndex
          return other
        }
        return match
      }
      return Object.defineProperty(pattern, 'exec', { value: exec })
    },
    cache: (_site, cache) => caches[caches.push(cache) - 1],
  }
  Object.assign(globalThis, { __mutants: hooks })

  /**
   * Runs `work` with one mutant, or with none. Caches are emptied first, because they would hide a mutant or keep its results.
   * @template T @param {() => Promise<T>} work
   * @param {{ mutant?: number, maxSteps?: number, killed?: ReadonlySet<unknown> }} options mutants in `killed` are not traced
   */
  return async function runWith(work, options) {
    for (const cache of caches) cache.clear()
    noted.clear()
    const own = emptyTrace()
    trace = own
    killed = options.killed ?? killed
    active = options.mutant ?? -1
    maxSteps = options.maxSteps ?? Number.POSITIVE_INFINITY
    try {
      return { result: await work(), trace: own }
    } finally {
      trace = emptyTrace()
      active = -1
      maxSteps = Number.POSITIVE_INFINITY
    }
  }
}
