'use client'
import { FileUp } from 'lucide-react'
import { useMemo, useRef, useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { TextArea } from '@/app/_ui/controls/text-input'
import { toast } from '@/app/_ui/overlays/toast'
import { Window } from '@/app/_ui/overlays/window'
import type { TextPosition } from '@/bricks/kit'
import { looksLikeJob, type ParsedGraph } from '@/engine/core'
import { type Problem, toProblem } from '../../_client/api'
import { readTextFile } from '../../_client/read-text-file'
import { useMutation } from '../../_client/use-mutation'
import { asBrickFile } from '../custom/library/as-brick-file'
import { type DraftSource, IMPORT_FILES } from '../draft/source'
import { pasteGraph } from '../edit/clipboard'
import { expansionError } from '../edit/expansion-error'
import { useEditor, useEditorStore } from '../state/context'
import { editorTexts } from '../texts'
import { importDialogTexts } from '../texts/share-dialogs'
import { parseImport } from './parse-import'
import { readImport } from './read-import'

/** Imports a graph from text, a link or a file. It replaces the current graph or is added beside it, as one undo step. */
export function ImportDialog() {
  const texts = importDialogTexts
  const store = useEditorStore()
  const empty = useEditor((state) => state.history.present.nodes.length === 0)
  const [text, setText] = useState('')
  const [error, setError] = useState<string | undefined>(undefined)
  const file = useRef<HTMLInputElement>(null)
  const area = useRef<HTMLTextAreaElement>(null)
  const close = () => store.getState().set({ overlay: undefined })
  const convert = (source: DraftSource) => store.getState().set({ overlay: { kind: 'draft', source } })
  const isJob = looksLikeJob(text)

  // A stored link is recognised only once it is fetched, and then leads to the same preview.
  const isBrick = useMemo(() => {
    const read = parseImport(text)
    return read.kind === 'graph' && read.parsed.ok && asBrickFile(read.parsed.graph) !== undefined
  }, [text])

  function enter(next: string) {
    setText(next)
    setError(undefined)
  }
  const showProblem = ({ detail, remedy }: Problem) => setError(`${detail} ${remedy}`)

  const { run: runImport, busy } = useMutation(
    async (source: string, mode: 'replace' | 'add') => {
      const parsed = await readImport(source)
      if (!parsed.ok) {
        setError(parsed.diagnostics[0]?.message ?? texts.nothing)
        if (parsed.place && area.current) selectPosition(area.current, parsed.place)
        return
      }
      close()
      importGraph(store.getState(), parsed, mode)
    },
    { onError: showProblem },
  )

  async function choose(chosen: File) {
    try {
      const read = await readTextFile(chosen)
      if (looksLikeJob(read, chosen.name)) return convert({ text: read, fileName: chosen.name })
      // A text area normalizes line endings to LF, and error positions must match its text.
      enter(read.replace(/\r\n?/g, '\n'))
    } catch (thrown) {
      showProblem(toProblem(thrown))
    }
  }
  return (
    <Window title={texts.title} text={texts.text} onClose={close}>
      <Field label={texts.paste} error={error}>
        <TextArea
          ref={area}
          mono
          autoFocus
          rows={6}
          value={text}
          placeholder={texts.placeholder}
          onChange={(event) => enter(event.target.value)}
        />
      </Field>
      <div className="flex flex-wrap items-center gap-2">
        <input
          ref={file}
          type="file"
          accept={IMPORT_FILES}
          className="sr-only"
          tabIndex={-1}
          aria-label={texts.file}
          onChange={(event) => {
            const chosen = event.target.files?.[0]
            // This lets the user choose the same file again after correcting it.
            event.target.value = ''
            if (chosen) void choose(chosen)
          }}
        />
        <Button icon={<FileUp size={14} aria-hidden="true" />} onClick={() => file.current?.click()}>
          {texts.file}
        </Button>
        <span className="ml-auto flex gap-2">
          {!empty && !isJob && !isBrick && (
            <Button busy={busy} disabledReason={text.trim() === '' ? texts.nothing : undefined} onClick={() => runImport(text, 'add')}>
              {texts.add}
            </Button>
          )}
          <Button
            variant="primary"
            busy={busy}
            disabledReason={text.trim() === '' ? texts.nothing : undefined}
            onClick={() => (isJob ? convert({ text }) : runImport(text, 'replace'))}
          >
            {isJob ? texts.convert : isBrick ? texts.previewBrick : texts.replace}
          </Button>
        </span>
      </div>
    </Window>
  )
}

/** Selects the position that an error message refers to, and scrolls it into view. */
function selectPosition(area: HTMLTextAreaElement, { at, line }: TextPosition) {
  area.focus()
  area.setSelectionRange(at, at + 1)
  const lines = area.value.split('\n').length
  area.scrollTop = (area.scrollHeight * (line - 1)) / lines - area.clientHeight / 2
}

type State = ReturnType<ReturnType<typeof useEditorStore>['getState']>

/** Puts an imported graph in place of the one shown, or beside it, and reports what was lost. A brick file is previewed instead. */
export function importGraph(state: State, { graph, warnings = [] }: Extract<ParsedGraph, { ok: true }>, mode: 'replace' | 'add'): void {
  const { done, lossy } = importDialogTexts
  const file = asBrickFile(graph)
  // A whole workflow still opens, so that it can be repaired.
  const refusal = file || mode === 'add' ? expansionError(graph) : undefined
  if (refusal) {
    toast.bad(editorTexts.import.failed, { id: 'imported', text: refusal })
    return
  }
  if (file) {
    state.set({ overlay: { kind: 'custom-import', file } })
    return
  }
  if (mode === 'replace') state.commit({ graph, selection: [] })
  else state.add((now) => pasteGraph(now, graph, state.canvas?.middle()))
  requestAnimationFrame(() => (mode === 'replace' ? state.canvas?.open() : state.canvas?.fitReadably()))
  if (warnings.length === 0) toast.ok(done, { id: 'imported', text: graph.name })
  else toast.warn(lossy, { id: 'imported', text: warnings.map(({ message }) => message).join(' '), durationMs: 20_000 })
}
