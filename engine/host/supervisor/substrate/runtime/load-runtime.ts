import { ZSTDDecoder } from 'zstddec'
import { errorMessage } from '../../errors'
import { fromHex } from './bytes'
import { Heap } from './heap'
import { type CallContext, createHostFunctions } from './host-functions'
import { Overlay, type State } from './overlay'

/** The prefix that marks a compressed runtime. */
const COMPRESSED = '0x52bc537646db8e05'
/** Enough 64 kB pages for the stack and static data of a runtime. The heap grows beyond them on demand. */
const INITIAL_PAGES = 64

/** Substrate’s own limit on a decompressed runtime. */
const MAX_CODE_BYTES = 50 * 1024 * 1024

const zstd = new ZSTDDecoder()
await zstd.init()

export interface Runtime {
  /**
   * Calls an entry point, such as `Core_version`. The state is not changed: the call’s writes are returned in an overlay.
   * @throws if the entry point does not exist or the runtime panics.
   */
  call(method: string, input: Uint8Array, state: State): { output: Uint8Array; storage: Overlay }
}

let cached: { code: string; module: WebAssembly.Module } | undefined

function compile(code: string): WebAssembly.Module {
  if (cached?.code === code) return cached.module
  const wasm = code.startsWith(COMPRESSED) ? zstd.decode(fromHex(code).subarray(8), MAX_CODE_BYTES) : fromHex(code)
  cached = { code, module: new WebAssembly.Module(new Uint8Array(wasm)) }
  return cached.module
}

/** Compiles a runtime once with the JavaScript engine’s own WebAssembly compiler, so that a call takes milliseconds. */
export function loadRuntime(code: string): Runtime {
  const module = compile(code)
  let context: CallContext
  const functions = createHostFunctions(() => context)
  const env: WebAssembly.ModuleImports = {}
  for (const { name } of WebAssembly.Module.imports(module))
    env[name] =
      functions[name.replace(/_version_\d+$/, '')] ??
      (() => {
        throw new Error(`The local chain does not implement the host function ${name}.`)
      })

  // Calls share one memory, because allocating one for each makes V8 run a full garbage collection every few blocks.
  const imported = new WebAssembly.Memory({ initial: INITIAL_PAGES })

  return {
    call(method, input, state) {
      // Like a real node, every call gets a fresh instance and zeroed memory, because a runtime does not free its memory.
      new Uint8Array(imported.buffer).fill(0)
      const { exports } = new WebAssembly.Instance(module, { env: { ...env, memory: imported } })
      const { [method]: entryPoint, __heap_base: heapBase, memory } = exports
      if (typeof entryPoint !== 'function' || !(heapBase instanceof WebAssembly.Global))
        throw new Error(`Exported method ${method} is not found`)
      const heap = new Heap(memory instanceof WebAssembly.Memory ? memory : imported, heapBase.value)
      context = { heap, storage: new Overlay(state) }
      try {
        return { output: Uint8Array.from(heap.viewSpan(entryPoint(heap.write(input), input.length))), storage: context.storage }
      } catch (cause) {
        throw new Error(`Execution aborted due to trap: ${context.lastError ?? errorMessage(cause)}`, { cause })
      }
    },
  }
}
