import { decodeUtf8 } from '../../../bricks/kit/standards/encoding/utf'
import { type Interpreter, interpreterOf } from './exports'
import { createImports, type SandboxHost } from './imports'
import { HARD_STACK_BYTES, MAX_HEIGHT, MEMORY_BYTES, MEMORY_PAGES, SOFT_STACK_BYTES } from './limits'
import { restoreSnapshot, type Snapshot, takeSnapshot } from './snapshot'

/** Why a call was stopped; `broken` is a defect of the interpreter. */
export type StopReason = 'gas' | 'time' | 'stack' | 'memory' | 'broken'

/** The limits of one call. `late` tells whether its wall-clock time has run out. */
export interface CallBudget {
  gas: number
  nowMs: number
  late(): boolean
}

/** A call’s result: a text, or why it was stopped. `full` is true if the memory was almost exhausted. */
export type Outcome = { gasUsed: number; full: boolean } & ({ text: string } | { stopped: StopReason; cause?: unknown })

/** Gas is granted in slices, so that the wall clock is checked between them. */
const SLICE = 1_000_000
/** With fewer free pages than this, memory counts as full. */
const SPARE_PAGES = 64
const BOOT: CallBudget = { gas: 2_000_000_000, nowMs: 0, late: () => false }

class Stop extends Error {
  constructor(readonly why: StopReason) {
    super(why)
  }
}

/** One instance of the interpreter, and the calls into it. */
class Instance {
  readonly #memory: WebAssembly.Memory
  readonly #host: SandboxHost
  readonly interpreter: Interpreter
  readonly #stackTop: number
  #left = 0

  constructor(module: WebAssembly.Module, pages: number) {
    this.#memory = new WebAssembly.Memory({ initial: pages, maximum: MEMORY_PAGES.max })
    this.#host = { memory: this.#memory, nowMs: 0, exhausted: () => {} }
    this.interpreter = interpreterOf(new WebAssembly.Instance(module, { host: createImports(this.#host, MEMORY_PAGES.max) }))
    this.#stackTop = this.interpreter.stack.value
  }

  get bytes(): Uint8Array {
    return new Uint8Array(this.#memory.buffer)
  }
  get pages(): number {
    return this.#memory.buffer.byteLength / 65_536
  }

  /** Runs `work` within a budget. The outcome has its text, or why it was stopped. */
  runWithBudget(budget: CallBudget, work: () => string): Outcome {
    const { gas, height, stack } = this.interpreter
    height.value = 0
    stack.value = this.#stackTop
    gas.value = 0
    this.#left = budget.gas
    this.#host.nowMs = budget.nowMs
    const refillGas = () => {
      while (gas.value < 0) {
        const slice = Math.min(SLICE, this.#left)
        if (slice === 0) throw new Stop('gas')
        if (budget.late()) throw new Stop('time')
        this.#left -= slice
        gas.value += slice
      }
    }
    this.#host.exhausted = refillGas
    const spent = () => ({
      gasUsed: Math.min(budget.gas, budget.gas - this.#left - gas.value),
      full: this.pages > MEMORY_PAGES.max - SPARE_PAGES,
    })
    try {
      return { text: work(), ...spent() }
    } catch (cause) {
      if (cause instanceof Stop) return { stopped: cause.why, ...spent() }
      const tooDeep = height.value > MAX_HEIGHT || stack.value < this.#stackTop - HARD_STACK_BYTES || cause instanceof RangeError
      // The interpreter does not check every allocation, so it may trap when its memory is exhausted.
      const why = tooDeep ? 'stack' : this.pages > MEMORY_PAGES.max - SPARE_PAGES ? 'memory' : 'broken'
      return { stopped: why, cause, ...spent() }
    }
  }

  /** Copies bytes into the interpreter’s memory, with a terminating zero. */
  write(text: Uint8Array): number {
    const at = this.interpreter.malloc(text.length + 1)
    if (at === 0) throw new Stop('memory')
    const { bytes } = this
    bytes.set(text, at)
    bytes[at + text.length] = 0
    return at
  }

  writePointer(value: number): number {
    const at = this.interpreter.malloc(4)
    if (at === 0) throw new Stop('memory')
    new DataView(this.#memory.buffer).setUint32(at, value, true)
    return at
  }

  read(at: number): string {
    if (at === 0) throw new Stop('memory')
    const { bytes } = this
    return decodeUtf8(bytes.slice(at, bytes.indexOf(0, at)))
  }
}

const utf8 = (text: string) => new TextEncoder().encode(text)

/** Runs calls in an initialised interpreter. Every call starts from the same memory snapshot, so calls are isolated from each other. */
export class Machine {
  readonly #module: WebAssembly.Module
  readonly #snapshot: Snapshot
  readonly #context: number
  readonly #runtime: number
  readonly #call: number
  readonly #settle: number
  readonly #pages: number
  #instance: Instance | undefined

  /** @param prelude JavaScript that evaluates to an object with the functions `call(text)` and `settle()`. */
  constructor(module: WebAssembly.Module, prelude: string, pages = MEMORY_PAGES.min) {
    this.#module = module
    const instance = new Instance(module, pages)
    const { interpreter } = instance
    let runtime = 0
    let context = 0
    const functions: number[] = []
    const booted = instance.runWithBudget(BOOT, () => {
      interpreter.initialize()
      runtime = interpreter.QTS_NewRuntime()
      interpreter.QTS_RuntimeSetMemoryLimit(runtime, MEMORY_BYTES)
      interpreter.QTS_RuntimeSetMaxStackSize(runtime, SOFT_STACK_BYTES)
      context = interpreter.QTS_NewContext(runtime, 0)
      const source = utf8(prelude)
      const valuePointer = interpreter.QTS_Eval(context, instance.write(source), source.length, instance.write(utf8('prelude')), 0, 0)
      const exceptionPointer = interpreter.QTS_ResolveException(context, valuePointer)
      if (exceptionPointer !== 0) throw new Error(instance.read(interpreter.QTS_GetString(context, exceptionPointer)))
      for (const name of ['call', 'settle'])
        functions.push(interpreter.QTS_GetProp(context, valuePointer, interpreter.QTS_NewString(context, instance.write(utf8(name)))))
      return ''
    })
    const [call, settle] = functions
    if ('stopped' in booted || call === undefined || settle === undefined)
      throw new Error('The interpreter does not start.', { cause: 'cause' in booted ? booted.cause : undefined })
    this.#runtime = runtime
    this.#context = context
    this.#call = call
    this.#settle = settle
    this.#snapshot = takeSnapshot(instance.bytes)
    this.#pages = instance.pages
    this.#instance = instance
  }

  /** Calls the prelude’s `call` with a text, and then `settle` if the result is a promise. */
  run(request: string, budget: CallBudget): Outcome {
    // An instance is discarded if it was stopped, and as a precaution if its memory grew.
    const used = this.#instance
    this.#instance = undefined
    const instance = used ?? new Instance(this.#module, this.#pages)
    restoreSnapshot(instance.bytes, this.#snapshot, used === undefined)
    const outcome = instance.runWithBudget(budget, () => {
      const { interpreter } = instance
      const valuePointer = interpreter.QTS_NewString(this.#context, instance.write(utf8(request)))
      const replyText = this.#invoke(instance, this.#call, valuePointer)
      if (replyText !== '') return replyText
      const exceptionPointer = interpreter.QTS_ExecutePendingJob(this.#runtime, -1, instance.writePointer(0))
      if (interpreter.QTS_ResolveException(this.#context, exceptionPointer) !== 0) throw new Stop('memory')
      return this.#invoke(instance, this.#settle)
    })
    if (!('stopped' in outcome) && instance.pages === this.#pages) this.#instance = instance
    return outcome
  }

  #invoke(instance: Instance, callee: number, ...values: number[]): string {
    const { interpreter } = instance
    const list = values.length === 0 ? 0 : instance.writePointer(values[0] ?? 0)
    const valuePointer = interpreter.QTS_Call(this.#context, callee, interpreter.QTS_GetUndefined(), values.length, list)
    // The prelude catches a script’s errors, so an exception here means that it had no memory left to report one.
    if (interpreter.QTS_ResolveException(this.#context, valuePointer) !== 0) throw new Stop('memory')
    return instance.read(interpreter.QTS_GetString(this.#context, valuePointer))
  }
}
