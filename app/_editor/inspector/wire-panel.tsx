'use client'
import { ArrowRight, Trash2 } from 'lucide-react'
import { labelOfPort } from '@/app/_graph/brick-layout'
import { TypeGlyph } from '@/app/_graph/marks/type-glyph'
import { Button } from '@/app/_ui/controls/button'
import { expandGraph, innerOutput, type Wire } from '@/engine/core'
import { useBrickLayouts } from '../canvas/nodes/brick-layouts-context'
import { remove } from '../commands/edit'
import { useMenuEntries } from '../commands/use-menu'
import { useRun } from '../commands/use-run'
import { traceOf } from '../dry-run/view'
import { samePort } from '../edit/nodes'
import { PROBLEM_STYLES, ProblemMark } from '../show/problem-mark'
import { formatTypeName } from '../show/type-name'
import { useEditor, useEditorStore } from '../state/context'
import { shownProblems } from '../state/shown-problems'
import { previewJson } from './data/preview-json'
import { ProblemFixes } from './fix-buttons'
import { wireTexts as texts } from './wire-texts'

/** The inspector for a selected wire: its type, its two bricks, its last value, and why it is invalid, if it is. */
export function WirePanel({ wire }: { wire: Wire }) {
  const store = useEditorStore()
  const perform = useRun()
  const brickLayouts = useBrickLayouts()
  const run = useEditor((state) => state.dry.run)
  const seenBy = useEditor((state) => state.dry.seenBy)
  const readOnly = useEditor((state) => state.readOnly)
  const all = useEditor(shownProblems)
  const graph = useEditor((state) => state.history.present)
  // Traces and pins belong to the built-in brick that gives the value.
  const { node: origin, port } = innerOutput(expandGraph(graph), wire.from)
  const pinned = graph.meta.pins?.[origin]
  const menu = useMenuEntries('wire')
  const from = brickLayouts.get(wire.from.node)
  const to = brickLayouts.get(wire.to.node)
  const type = from?.ports.find(({ id, side }) => id === wire.from.port && (side === 'right' || side === 'bottom'))?.type ?? 'json'
  const problems = all.filter(({ node, port }) => node !== undefined && port !== undefined && samePort({ node, port }, wire.to))
  const source = run.state === 'done' ? traceOf(run.result, origin, seenBy) : undefined
  const value = pinned ? pinned[port] : source?.items ? source.items.map(({ outputs }) => outputs[port] ?? null) : source?.outputs[port]
  const selectNode = (node: string) => {
    store.getState().canvas?.focus(node)
    store.getState().select([node])
  }
  return (
    <div className="flex flex-col gap-4 px-4 py-3">
      <header className="flex items-start gap-2.5">
        <span className="mt-0.5">
          <TypeGlyph type={type} size={14} />
        </span>
        <div className="min-w-0">
          <h2 className="truncate font-strong text-sm leading-tight">{texts.title}</h2>
          <p className="text-ink-3 text-xs">{formatTypeName(type)}</p>
        </div>
      </header>
      <p className="figures break-all text-2xs text-ink-3">{type}</p>
      <div className="flex flex-col gap-1 text-xs">
        {[
          { end: wire.from, brickLayout: from, label: texts.from, port: labelOfPort(from, wire.from.port, 'output') },
          { end: wire.to, brickLayout: to, label: texts.to, port: labelOfPort(to, wire.to.port, 'input') },
        ].map(({ end, brickLayout, label, port }) => (
          <button
            key={label}
            type="button"
            onClick={() => selectNode(end.node)}
            className="flex min-h-control items-center gap-2 rounded-2 border border-line px-2 text-left hover:bg-hover pointer-coarse:min-h-11"
          >
            <span className="w-9 shrink-0 text-ink-3">{label}</span>
            <span className="min-w-0 flex-1 truncate font-medium">{brickLayout?.title ?? end.node}</span>
            <span className="truncate text-2xs text-ink-3">{port}</span>
            <ArrowRight size={12} aria-hidden="true" className="shrink-0 text-ink-3" />
          </button>
        ))}
      </div>
      {problems.map((problem) => (
        <div key={problem.code} className={`flex gap-2 rounded-2 px-2.5 py-2 text-xs ${PROBLEM_STYLES[problem.kind].fill}`}>
          <ProblemMark kind={problem.kind} isDecorative className="mt-0.5" />
          <div className="min-w-0">
            <p className="break-words">{problem.message}</p>
            <ProblemFixes diagnostics={[problem]} className="mt-1.5" />
          </div>
        </div>
      ))}
      <section>
        <h3 className="mb-1 font-medium text-ink-2 text-xs">{pinned ? texts.pinnedValue : texts.lastValue}</h3>
        {value === undefined ? (
          <p className="text-ink-3 text-xs">{type === 'signal' ? texts.signal : texts.noValue}</p>
        ) : (
          <pre className="figures max-h-60 overflow-auto rounded-2 border border-line bg-field px-2 py-1.5 text-2xs">
            {previewJson(value, 4000).text}
          </pre>
        )}
      </section>
      {!readOnly && (
        <div className="flex flex-wrap gap-1.5">
          {menu.flatMap((entry) =>
            entry.kind === undefined || entry.kind === 'action'
              ? entry.id === remove.id
                ? []
                : [
                    <Button key={entry.id} size="sm" disabledReason={entry.disabledReason} onClick={entry.onSelect}>
                      {entry.label}
                    </Button>,
                  ]
              : [],
          )}
          <Button
            size="sm"
            variant="ghost"
            className="text-bad"
            icon={<Trash2 size={13} aria-hidden="true" />}
            onClick={() => perform(remove)}
          >
            {texts.remove}
          </Button>
        </div>
      )}
    </div>
  )
}
