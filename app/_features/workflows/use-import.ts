'use client'
import { useRouter } from 'next/navigation'
import { useState } from 'react'
import { callApi, localProblem, type Problem, ProblemError, routes } from '@/app/_client/api'
import { importOnDemand } from '@/app/_client/import-on-demand'
import { useMutation } from '@/app/_client/use-mutation'
import type { InputKind } from '@/app/_editor/draft/input-kind'
import type { DraftSource } from '@/app/_editor/draft/source'
import { requestGuide } from '@/app/_editor/empty/handover'
import { toast } from '@/app/_ui/overlays/toast'
import { type Graph, looksLikeJob, type ParsedGraph } from '@/engine/core'
import { workflowTexts } from './texts'

const texts = workflowTexts.import
const REMEDIES: Readonly<Record<string, string>> = texts.remedies

/** The ways to start a workflow from the home page. `problem` is the error of the last attempt. */
export interface Creation {
  busy: boolean
  problem: Problem | undefined
  /** The character offset at which the imported text failed to parse. */
  errorOffset: number | undefined
  dismiss: () => void
  /** The sentence or imported job whose draft dialog is open. */
  drafted: DraftSource | undefined
  /** Opens or closes the draft dialog. */
  draft: (source: DraftSource | undefined) => void
  /** Opens an empty canvas, with or without the guide. The first edit saves it as a workflow. */
  begin: (guide?: 'steps') => void
  start: (kind: InputKind, text: string) => void
  importFile: (file: File) => void
}

/** Creates workflows from text and files, and opens them. */
export function useCreate(): Creation {
  const router = useRouter()
  const [drafted, draft] = useState<DraftSource>()
  const [isNavigating, setNavigating] = useState(false)

  function navigate(href: string) {
    setNavigating(true)
    router.push(href)
  }

  async function openCanvas(guide?: 'steps' | 'source', text?: string) {
    if (guide) requestGuide(guide, text)
    navigate('/w/new')
  }

  async function importSource(source: DraftSource) {
    if (looksLikeJob(source.text, source.fileName)) return draft(source)
    if (source.text.trim() === '') throw importError('empty', texts.empty, texts.otherwise)
    const { resolveImport, brickPreviewPath } = await loadImportParser()
    const found = await resolveImport(source.text)
    if (found.kind === 'template') return navigate(found.path)
    const graph = graphOf(found.parsed, source.fileName === undefined)
    const preview = brickPreviewPath(graph)
    if (preview !== undefined) return navigate(preview)
    const { id } = await callApi(routes.createWorkflow, { body: { graph, numbered: true } })
    navigate(`/w/${id}`)
  }

  async function start(kind: InputKind, text: string) {
    if (kind === 'url' || kind === 'address') return openCanvas('source', text)
    return kind === 'sentence' ? draft({ text }) : importSource({ text })
  }

  const { run, busy, problem, reset } = useMutation((action: () => Promise<void>) => {
    setNavigating(false)
    return action()
  })

  return {
    busy: busy || isNavigating,
    problem,
    errorOffset: typeof problem?.at === 'number' ? problem.at : undefined,
    dismiss: reset,
    drafted,
    draft,
    begin: (guide) => run(() => openCanvas(guide)),
    start: (kind, text) => run(() => start(kind, text)),
    importFile: (file) => run(async () => importSource({ text: await textOf(file), fileName: file.name })),
  }
}

/** Loads the graph parser on demand. @throws {ProblemError} `offline`. */
const loadImportParser = () => importOnDemand(() => import('@/app/_editor/share/resolve-import'))

const textOf = async (file: File): Promise<string> => (await loadImportParser()).readTextFile(file)

/**
 * Returns the graph of a parsed text. `shown` is true if the text is in the import field, where an error’s offset can be
 * highlighted.
 * @throws {ProblemError} with a remedy.
 */
function graphOf(parsed: ParsedGraph, shown: boolean): Graph {
  if (parsed.ok) {
    if (parsed.warnings) toast.warn(texts.lossy, { text: parsed.warnings.map(({ message }) => message).join(' '), durationMs: 20_000 })
    return parsed.graph
  }
  const [first] = parsed.diagnostics
  const remedy = parsed.place ? texts.fixAtPosition : (REMEDIES[first?.code ?? ''] ?? texts.otherwise)
  throw importError(first?.code ?? 'bad_graph', first?.message ?? texts.failed, remedy, shown ? parsed.place?.at : undefined)
}

const importError = (code: string, detail: string, remedy: string, at?: number) =>
  new ProblemError({ ...localProblem(code, 400, detail, remedy), retry: false, ...(at === undefined ? {} : { at }) })
