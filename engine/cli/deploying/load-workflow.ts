import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { Fault } from '../../../bricks/kit'
import type { Graph, Parameter } from '../../workflow/graph/graph'
import { applyParameters } from '../../workflow/graph/parameters/apply-parameters'
import { readParameter } from '../../workflow/graph/parameters/read-parameter'
import { type ParsedGraph, parseGraphFile } from '../../workflow/graph/parse-graph'
import { UsageError } from '../command'
import { readBytes, readGraph } from '../read-graph'
import { splitPair } from './options'
import { withTemplateParameters } from './template-parameters'
import { registerTypeScript } from './typescript-hooks'

/** Whether a workflow is code, and not a graph file. */
export const isModule = (file: string): boolean => /\.m?[jt]s$/.test(file)

/** Reads a graph file, or runs a module and takes its default export. @throws {Fault} `no_file`, `module_failed`. */
export async function loadWorkflow(file: string): Promise<ParsedGraph> {
  if (!isModule(file)) return readGraph(file)
  // A missing file gets the same message as a missing graph file.
  await readBytes(file)
  if (file.endsWith('ts')) await registerTypeScript()
  return parseGraphFile(new TextEncoder().encode(await evaluate(file)))
}

async function evaluate(file: string): Promise<string> {
  const { log, info } = console
  // Standard output belongs to the command’s result.
  Object.assign(console, { log: console.error, info: console.error })
  try {
    const module: { default?: unknown } = await import(pathToFileURL(path.resolve(file)).href)
    const workflow = await module.default
    if (typeof workflow !== 'object' || workflow === null) throw new Error('Its default export is not a workflow.')
    return JSON.stringify(workflow, (key, value: unknown) => {
      if (typeof value === 'number' && !Number.isFinite(value)) throw new Error(`“${key}” is ${value}.`)
      return value
    })
  } catch (cause) {
    throw new Fault('module_failed', `${file} could not be loaded: ${cause instanceof Error ? cause.message : String(cause)}`, {
      remedy: 'Fix the module, and export its workflow with “export default”. An ES module in a CommonJS project must end in .mjs or .ts.',
      cause,
    })
  } finally {
    Object.assign(console, { log, info })
  }
}

/** Fills in the parameters of the workflow that was loaded from `file`, from `--set NAME=VALUE` options. @throws {UsageError} */
export async function setParameters(loaded: Graph, file: string, settings: readonly string[]): Promise<ParsedGraph> {
  if (settings.length === 0) return { ok: true, graph: loaded }
  const graph = await withTemplateParameters(loaded, file)
  const values = new Map<string, Graph['nodes'][number]['config'][string]>()
  for (const setting of settings) {
    const [name, text] = splitPair(setting, '--set NAME=VALUE')
    if (values.has(name)) throw new UsageError(`--set ${name} is given twice.`)
    values.set(
      name,
      readSetValue(
        graph.meta.parameters?.find((parameter) => parameter.name === name),
        text,
      ),
    )
  }
  return applyParameters(graph, Object.fromEntries(values))
}

/** An unknown parameter keeps its text, and `applyParameters` reports it. */
function readSetValue(parameter: Parameter | undefined, text: string) {
  if (!parameter) return text
  try {
    return readParameter(parameter.type, text)
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    throw new UsageError(`--set ${parameter.name} takes a ${parameter.type} value. ${error.message} ${error.remedy}`)
  }
}
