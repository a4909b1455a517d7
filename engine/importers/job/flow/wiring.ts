import { namesSecret } from '../../../../bricks/kit'
import type { PortRef } from '../../../workflow/graph/graph'
import type { Board } from './board'
import { guardExpression, READS_AFTER_STATE } from './holds-on'
import { REMOVED } from './personal'
import { refuse } from './refusal'
import { resultKey, statefulBody } from './stateful-code'
import {
  type Branch,
  FAILURE,
  type Fetch,
  fixed,
  type Guard,
  ITEM,
  js,
  type Part,
  type ScriptSource,
  type Source,
  type Term,
  text,
  whole,
} from './term'
import { pathAccessCode, writeScript } from './write-code'

/**
 * Where a value is needed. In the phase `seen`, each worker uses its own observation, as for a request. In the phase `agreed`, the workers
 * agree on it first.
 */
export interface Need {
  name: string
  phase: 'seen' | 'agreed'
  guard: Guard | undefined
}

type Reply = Extract<Source, { kind: 'reply' }>

const TYPES = { body: 'json', text: 'text', status: 'decimal' }
const at = (from: PortRef, type = 'json'): Term => whole({ kind: 'port', from, type })
const perWorkerNeed = (name: string): Need => ({ name, phase: 'seen', guard: undefined })
const isUnconditional = ({ guard, caught }: Fetch): boolean => !guard && !caught
const labelOf = ({ path }: Part, otherwise: string): string => path.findLast((key) => /^[A-Za-z]/.test(key)) ?? otherwise

/** Turns terms into bricks. Workers agree on each part of a reply just before the first decision or message that uses it. */
export class Wiring {
  /** The stateful code of the flow, in the order in which it runs. */
  readonly statefulSteps: ScriptSource[] = []
  private readonly portCache = new Map<object, Map<string, PortRef>>()
  private readonly board: Board
  private readonly start: PortRef
  private readonly differs: (how: string) => void
  /** Whole document sorts keys. If the flow enumerates them or writes JSON, workers agree on their order too, and Scripts restore it. */
  keepsKeyOrder: boolean

  constructor(board: Board, start: PortRef, differs: (how: string) => void, keepsKeyOrder: boolean) {
    this.board = board
    this.start = start
    this.differs = differs
    this.keepsKeyOrder = keepsKeyOrder
  }

  /** Rolls the board back to its first `size` bricks. */
  keep(size: number): void {
    this.board.keep(size)
    for (const ports of this.portCache.values()) for (const [key, { node }] of ports) if (Number(node) >= size) ports.delete(key)
  }

  /** Returns a port with a term’s value. With the type `any`, a missing value is an empty text. */
  value(term: Term, type: 'json' | 'text' | 'decimal' | 'bool' | 'any', need: Need): PortRef {
    const direct = term.kind === 'part' ? this.direct(term, type, need) : undefined
    if (direct) return direct
    const results = {
      json: js`(${term}) ?? null`,
      text: text(term),
      any: text(term),
      decimal: js`Number(${term})`,
      bool: js`Boolean(${term})`,
    }
    return this.script(js`return ${results[type]}`, type === 'any' ? 'text' : type, need)
  }

  /** Returns the signal that fires on a branch. */
  signal(guard: Guard | undefined): PortRef {
    if (!guard) return this.start
    if ('signal' in guard) return guard.signal
    return { node: this.memoize(guard.branch, '', () => this.condition(guard.branch)).node, port: String(guard.side) }
  }

  /** The HTTP fetch of a request. */
  fetch(fetch: Fetch): string {
    return this.memoize(fetch, '', () => {
      const need: Need = { name: `${fetch.name} request`, phase: 'seen', guard: fetch.guard }
      const inputs: Record<string, PortRef> = { run: this.gate(need, true) }
      for (const [port, term] of Object.entries(fetch.wired))
        inputs[port] = this.value(term, port === 'path' || term.kind === 'text' ? 'text' : 'json', need)
      return this.board.add('http-fetch', fetch.config, inputs, fetch.name).port('status')
    }).node
  }

  /** Returns an agreed test of whether a reply is anything but an empty list. The reply need not be JSON. */
  hasItems(fetch: Fetch): Term {
    const holds = js`!/^\\s*\\[\\s*\\]\\s*$/.test(${whole({ kind: 'reply', fetch, port: 'text' })})`
    const value = this.value(holds, 'json', perWorkerNeed(`${fetch.name} has items`))
    return at(this.board.add('document', {}, { value }, `agreed ${fetch.name} has items`).port('value'))
  }

  /** Adds code to the flow's Stateful script, and refuses the code if that brick could not be written with it. */
  addStateful(step: ScriptSource): void {
    this.statefulSteps.push(step)
    this.statefulPort(step.name)
    const size = this.board.size
    const problem = this.board.problemOf('stateful-script', this.writeStateful().config)
    this.keep(size)
    if (problem) refuse(problem)
  }

  /** Fills in the Stateful script. Until all its steps are known, it is a placeholder that other bricks can be wired to. */
  finishStateful(): void {
    const [first] = this.statefulSteps
    if (!first) return
    const { config, ports } = this.writeStateful()
    this.board.replace(this.statefulPort(first.name).node, config, { ...ports, run: this.start })
  }

  private statefulPort(name: string): PortRef {
    return this.memoize(this.statefulSteps, '', () => this.board.add('stateful-script', {}, {}, name).port('value'))
  }

  private writeStateful() {
    return this.write(statefulBody(this.statefulSteps), 'json', { name: 'state', phase: 'agreed', guard: undefined })
  }

  private memoize(owner: object, key: string, make: () => PortRef): PortRef {
    const port = this.portCache.get(owner)?.get(key) ?? make()
    this.portCache.set(owner, (this.portCache.get(owner) ?? new Map()).set(key, port))
    return port
  }

  private condition({ name, within, holds, plain }: Branch): PortRef {
    const need: Need = { name: `${name} test`, phase: 'agreed', guard: within }
    const left = plain?.left.kind === 'part' ? this.direct(plain.left, plain.as, need) : undefined
    if (!plain || !left)
      return this.board.add('condition', { operator: 'is_true' }, { left: this.value(holds, 'bool', need) }, name).port('true')
    const inputs = { left, ...(within ? { run: this.signal(within) } : {}) }
    return this.board.add('condition', { operator: plain.operator, right: plain.right }, inputs, name).port('true')
  }

  /** Nothing can be fetched after an agreement, so each worker decides from its own observations whether to make a request. */
  private gate({ name, guard }: Need, side: boolean): PortRef {
    if (!guard) return this.start
    const left = this.value(guardExpression(guard), 'bool', perWorkerNeed(`${name} test`))
    return this.board.add('condition', { operator: 'is_true' }, { left }, `${name} due`).port(String(side))
  }

  /**
   * Selects a part with plain bricks instead of a script, where possible. On a branch a field may legitimately be missing, and JSON select
   * would fail every run.
   */
  private direct(part: Part, type: string, { phase, guard }: Need): PortRef | undefined {
    const { source, path } = part
    if (source.kind === 'script') return path.length === 0 && type === 'json' && !source.stateful ? this.result(source, phase) : undefined
    if (source.kind === 'port') return path.length === 0 && type === source.type ? source.from : undefined
    if (source.kind === 'row') return undefined
    const { fetch, port } = source
    if (phase === 'seen' || type === 'bool' || type === 'text' || !isUnconditional(fetch)) return undefined
    const from = { node: this.fetch(fetch), port }
    const name = labelOf(part, `${fetch.name} ${port}`)
    const agree = (brick: string, value: PortRef) => this.board.add(brick, {}, { value }, `agreed ${name}`).port('value')
    if (port === 'status') return type === 'json' ? undefined : agree('median', from)
    const keys = path.filter((key) => key !== ITEM)
    if (port === 'text' || keys.length === 0 || keys.includes('length')) return undefined
    const select = `$${keys.map((key) => (/^[A-Za-z_]\w*$/.test(key) ? `.${key}` : `[${/^\d{1,3}$/.test(key) ? key : JSON.stringify(key)}]`)).join('')}`
    const known = type === 'json' ? undefined : this.portCache.get(fetch)?.get(select)
    if (known || guard) return known
    const selected = (as: string) => {
      const json = path[0] === ITEM ? this.script(js`return $one(${at(from)})`, 'json', perWorkerNeed(`item of ${fetch.name}`)) : from
      return this.board.add('json-select', { path: select, as }, { json }, name).port('value')
    }
    return type === 'decimal'
      ? this.memoize(fetch, select, () => agree('median', selected('decimal')))
      : agree('document', selected('json'))
  }

  private script(body: Term, output: string, need: Need): PortRef {
    const { config, ports } = this.write(body, output, need)
    return this.board.add('script', config, ports, need.name).port('value')
  }

  /** The settings and wires of a brick that runs this body. */
  private write(body: Term, output: string, need: Need) {
    const ports: Record<string, PortRef> = {}
    const inputs: Record<string, string> = {}
    const addInput = (from: PortRef, type: string) => {
      const known = Object.entries(ports).find(([, { node, port }]) => node === from.node && port === from.port)
      const name = known?.[0] ?? `value${Object.keys(ports).length + 1}`
      ports[name] = from
      inputs[name] = type
      return type === 'decimal' ? `Number($in.${name})` : `$in.${name}`
    }
    const parts: Part[] = []
    writeScript(body, (part) => String(parts.push(part)), this.differs)
    const written = writeScript(body, ({ source, path }) => {
      if (source.kind === 'port') return pathAccessCode(addInput(source.from, source.type), path)
      if (source.kind === 'row') refuse('It handles one item, but several may arrive.')
      if (source.kind === 'script' && source.stateful) {
        if (need.phase === 'seen') refuse(READS_AFTER_STATE)
        return pathAccessCode(addInput(this.statefulPort(source.name), 'json'), [resultKey(this.statefulSteps, source), ...path])
      }
      if (source.kind === 'script') return pathAccessCode(addInput(this.result(source, need.phase), 'json'), path)
      if (need.phase === 'seen') {
        const input = addInput(...this.seen(source))
        const isBody = source.port === 'body' && isUnconditional(source.fetch)
        const seen = isBody ? `$floats(${input}, ${addInput(...this.seen({ ...source, port: 'text' }))})` : input
        return pathAccessCode(source.parser ? `(typeof ${seen} === 'string' ? (${source.parser})(${seen}) : ${seen})` : seen, path)
      }
      const same = parts.filter(
        ({ source: other }) =>
          other.kind === 'reply' && other.fetch === source.fetch && other.port === source.port && other.parser === source.parser,
      )
      const agreed = addInput(this.agreed(source, same), 'json')
      return pathAccessCode(this.keepsKeyOrder ? `$inOrder(${agreed})` : agreed, path)
    })
    // Recipients are asked for, so code need not carry them.
    const code = written.replace(/\{secret:EMAIL(?:_\d+)?\}/g, REMOVED)
    if (namesSecret(code))
      refuse('It uses a key, but a Script cannot access secrets. Reference the secret in the settings of the brick that sends it.')
    if (code.includes(REMOVED)) {
      if (output === 'bool' || /[=!]=\s*['"`]?\[removed\]/.test(code))
        refuse('Its condition uses a key, chat ID, phone number or email address, which the import removed.')
      this.differs(`A chat ID, phone number or email address in a Script was replaced by “${REMOVED}”.`)
    }
    if (need.guard || parts.length === 0) ports.run = need.phase === 'seen' ? this.gate(need, true) : this.signal(need.guard)
    return { config: { code, inputs, output }, ports }
  }

  private result(source: ScriptSource, phase: Need['phase']): PortRef {
    const { name, body, guard } = source
    return this.memoize(source, phase, () =>
      phase === 'seen' && guard
        ? this.script(js`if (!(${guardExpression(guard)})) return false\n  ${body}`, 'json', perWorkerNeed(name))
        : this.script(body, 'json', { name, phase, guard }),
    )
  }

  /** Returns one worker’s reply with its type. Every worker must supply a value: null if it made no request, or the caught failure. */
  private seen({ fetch, port, used = [[]] }: Reply): [PortRef, string] {
    // HTTP fetch fails on a body that is not JSON, and the flow would take a healthy web page for an outage.
    const notJson = port === 'body' && fetch.caught && fetch.notJson
    const from = { node: this.fetch(fetch), port: notJson ? 'text' : port }
    if (isUnconditional(fetch)) return [from, TYPES[port]]
    const { name, guard } = fetch
    const merged = this.memoize(fetch, port === 'body' ? JSON.stringify(used) : port, () => {
      const parse = `(text) => { try { return JSON.parse(text.trim()) } catch { return ${notJson} } }`
      const raw = at({ ...from, port: 'text' }, 'text')
      const body = notJson ? js`(${parse})(${raw})` : js`$floats(${at(from)}, ${raw})`
      const value = port === 'body' ? js`$keep(${body}, ${fixed(used)})` : at(from, TYPES[port])
      const values = [this.script(js`return ${value}`, 'json', perWorkerNeed(`${name} ${port}`))]
      if (fetch.caught) {
        const failure = this.board.add('on-failure', {}, { value: from }, `${name} failed`).port('failure')
        // The script parses the message of HTTP fetch, because On failure outputs no status.
        const details = js`const { code, message } = ${at(failure, 'record{code:text,message:text,retry:bool}')}
  // An error’s message may differ between workers.
  return { ${FAILURE}: { message: code, status: Number(/answered ([0-9]{3})/.exec(message)?.[1]) || code } }`
        values.push(this.script(details, 'json', perWorkerNeed(`${name} failure`)))
      }
      if (guard) {
        const run = this.gate({ name: `${name} request`, phase: 'seen', guard }, false)
        values.push(this.board.add('script', { code: 'return null\n', inputs: {} }, { run }, `${name} not asked`).port('value'))
      }
      const inputs = Object.fromEntries(values.map((value, index) => [`value${index + 1}`, value]))
      return this.board.add('merge', { give: 'first', count: values.length }, inputs, `${name} outcome`).port('value')
    })
    return [merged, 'json']
  }

  /** Returns an agreed reply, reduced to the parts that are used. */
  private agreed(source: Reply, parts: readonly Part[]): PortRef {
    const { name } = source.fetch
    const all = parts.flatMap(({ path, only = [[]] }) => only.map((rest) => [...path, ...rest]))
    const paths = [...new Map(all.map((path) => [JSON.stringify(path), path])).values()]
    const isJson = source.port === 'body' || source.parser !== undefined
    const isWhole = !isJson || paths.some((path) => path.every((key) => key === ITEM))
    if (isWhole && source.port !== 'status')
      this.differs(
        `It uses the whole response of “${name}”, so workers must see the same ${isJson ? 'response, apart from its numbers' : 'text'}. If it changes with each request, select the fields that you need before the agreement.`,
      )
    const seen = whole(isWhole ? source : { ...source, used: paths })
    const used = isWhole ? seen : js`$keep(${seen}, ${fixed(paths)})`
    const value = this.value(this.keepsKeyOrder ? js`$noteOrder(${used})` : used, 'json', perWorkerNeed(`used of ${name}`))
    return this.board.add('document', {}, { value }, `agreed ${name}`).port('value')
  }
}
