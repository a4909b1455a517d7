'use client'
import { Download, TriangleAlert } from 'lucide-react'
import { useEffect, useState } from 'react'
import { type Problem, toProblem } from '../../_client/api'
import { AccessButton } from '../../_team/access-button'
import { Button } from '../../_ui/button'
import { CopyButton } from '../../_ui/copy-button'
import { ErrorState } from '../../_ui/error-state'
import { Field } from '../../_ui/field'
import { Skeleton } from '../../_ui/skeleton'
import { TextInput } from '../../_ui/text-input'
import { uiTexts } from '../../_ui/texts'
import { Window } from '../../_ui/window'
import { useRun } from '../commands/use-run'
import { exportFile } from '../commands/workflow'
import { useSaveView } from '../save/save-context'
import { useEditor, useEditorStore } from '../state/context'
import { shareDialogTexts } from '../texts/share-dialogs'
import { useFix } from '../use-fix'
import { makeLink, type ShareLink } from './make-link'

/** A link to a copy of the graph, and the graph as a file. */
export function ShareDialog() {
  const texts = shareDialogTexts
  const store = useEditorStore()
  const graph = useEditor((state) => state.history.present)
  const run = useRun()
  const { id } = useSaveView()
  const fix = useFix()
  const open = useEditor((state) => state.compiled.result.diagnostics.find(({ code }) => code === 'plain_key'))
  const [link, setLink] = useState<ShareLink | undefined>(undefined)
  const [problem, setProblem] = useState<Problem | undefined>(undefined)
  const [tries, setTries] = useState(0)
  // biome-ignore lint/correctness/useExhaustiveDependencies: a further try asks again
  useEffect(() => {
    let shown = true
    setProblem(undefined)
    makeLink(graph, location.origin).then(
      (made) => shown && setLink(made),
      (error: unknown) => shown && setProblem(toProblem(error)),
    )
    return () => {
      shown = false
    }
  }, [graph, tries])
  return (
    <Window title={texts.title} text={texts.text} onClose={() => store.getState().set({ overlay: undefined })}>
      {problem ? (
        <ErrorState
          title={texts.failed}
          what={problem.detail}
          remedy={problem.remedy}
          code={problem.code}
          onRetry={() => setTries(tries + 1)}
        />
      ) : link ? (
        <Field label={texts.link} help={link.stored ? texts.stored : texts.short}>
          <div className="flex gap-2">
            <TextInput mono readOnly value={link.url} onFocus={(event) => event.target.select()} />
            <CopyButton text={link.url} variant="primary" size="md" label={texts.copyLink}>
              {uiTexts.copy}
            </CopyButton>
          </div>
        </Field>
      ) : (
        <div role="status" aria-label={texts.making}>
          <Skeleton className="mb-2 h-3 w-10" />
          <Skeleton className="h-control w-full" />
        </div>
      )}
      {open && (
        <p className="flex flex-wrap items-center gap-2 rounded-2 bg-warn-soft px-2 py-1 text-xs">
          <TriangleAlert size={13} aria-hidden="true" className="shrink-0 text-warn" />
          <span className="min-w-40 flex-1">{texts.openKey}</span>
          {open.fix && (
            <Button size="sm" className="text-accent" onClick={() => open.fix && fix(open.fix)}>
              {open.fix.title}
            </Button>
          )}
        </p>
      )}
      <div className="-ml-3 flex flex-wrap gap-2">
        <Button variant="ghost" icon={<Download size={14} aria-hidden="true" />} onClick={() => run(exportFile)}>
          {texts.file}
        </Button>
        {id !== undefined && <AccessButton label={texts.access} subject={`workflow:${id}`} workflow={id} name={graph.name} />}
      </div>
    </Window>
  )
}
