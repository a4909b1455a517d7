'use client'
import { useEffect, useMemo, useState } from 'react'
import { routes } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { AnswerScope, useAnswer, useAnswerWithUrls } from '@/app/_client/reload/use-kept-state'
import { useQuery } from '@/app/_client/use-query'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { Segmented } from '@/app/_ui/controls/segmented'
import { TextInput } from '@/app/_ui/controls/text-input'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { toast } from '@/app/_ui/overlays/toast'
import { Window } from '@/app/_ui/overlays/window'
import type { Graph } from '@/engine/core'
import { confirmList, findLists, type ListProposal, READERS } from '@/engine/workflow/source'
import { withBricks } from '../../catalogue/load-bricks'
import { DEMO_LIST_URL } from '../../source/demo-urls'
import { ListStep } from '../../source/pay-list/list-step'
import { RequestForm } from '../../source/request/request-form'
import { RequestStatus } from '../../source/request/request-status'
import { useSourceRequest } from '../../source/request/use-source-request'
import { sourceTexts } from '../../source/texts'
import { useEditor, useEditorStore } from '../../state/context'
import { useOpenGraph } from '../use-open-template'
import { checkAnswers, drawPayments, finishPayments, type PaidAsset, proposeAllowance } from './draw-payments'
import { payGuideTexts as texts } from './texts'

const ASSETS = (['token', 'coins'] as const).map((value) => ({ value, label: texts.assets[value] }))

interface GuideProps {
  url?: string | undefined
  onClose: () => void
}

/** Asks for a list, its columns and how it is paid, and puts the confirmed workflow on the empty canvas. */
export function PayListGuide(props: GuideProps) {
  return (
    <AnswerScope name="pay-list">
      <PayListWindow {...props} />
    </AnswerScope>
  )
}

function PayListWindow({ url, onClose }: GuideProps) {
  const query = useQuery(routes.getTemplate, { params: { slug: 'pay-list' } })
  const state = useSourceRequest(url ? { url } : {})
  const loaded = state.fetched?.ok ? state.fetched : undefined
  const blockedReason = state.busy ? sourceTexts.blocked.pending : state.isEdited ? sourceTexts.blocked.edited : undefined
  return (
    <Window wide full={loaded !== undefined} title={texts.title} text={texts.text} onClose={onClose}>
      <RequestForm state={state} />
      {!loaded && !state.fields.url && (
        <Button size="sm" className="self-start" onClick={() => state.load({ url: DEMO_LIST_URL })}>
          {texts.demo}
        </Button>
      )}
      <RequestStatus state={state} />
      {loaded && (
        <QueryView query={query} failed={texts.failed} loading={<SkeletonRows rows={3} />}>
          {({ graph }) => <Questions template={graph} loaded={loaded} blockedReason={blockedReason} onClose={onClose} />}
        </QueryView>
      )}
    </Window>
  )
}

interface QuestionsProps {
  template: Graph
  loaded: { text: string; request: Parameters<typeof useSourceRequest>[0] }
  blockedReason: string | undefined
  onClose: () => void
}

function Questions({ template, loaded, blockedReason, onClose }: QuestionsProps) {
  const store = useEditorStore()
  const catalogue = useEditor((state) => state.catalogue)
  const open = useOpenGraph()
  const [hasBricks, setHasBricks] = useState(false)
  useEffect(
    () => withBricks(store, [READERS.csv.brick, 'form', ...template.nodes.map(({ brick }) => brick)], () => setHasBricks(true)),
    [store, template],
  )
  const [safe] = useState(() => crypto.getRandomValues(new Uint32Array(1))[0] ?? 0)
  const [asset, setAsset] = useAnswer<PaidAsset>('asset', 'token')
  const [typedAllowance, setAllowance] = useAnswer<string | undefined>('allowance', undefined)
  const [tellUrl, setTellUrl] = useAnswerWithUrls('tell', '')
  const graph = useMemo(() => drawPayments(template, asset, safe), [template, asset, safe])
  const found = useMemo(() => (hasBricks ? findLists(graph, catalogue)[0] : undefined), [hasBricks, graph, catalogue])
  if (!found) return <SkeletonRows rows={3} />

  const answersFor = (rows: ListProposal['rows']) => ({ allowance: typedAllowance ?? proposeAllowance(rows, asset).allowance, tellUrl })
  function askAbout({ rows, result }: ListProposal) {
    const answers = answersFor(rows)
    const errors = checkAnswers(answers, rows, asset)
    const fields = (
      <div className="flex flex-col gap-2">
        <Field group label={texts.asset} help={texts.assetHelp} reserveError={false}>
          <Segmented
            label={texts.asset}
            value={asset}
            options={ASSETS}
            onValueChange={(next) => {
              setAsset(next)
              setAllowance(undefined)
            }}
          />
        </Field>
        {result && (
          <Field label={texts.allowance} help={texts.allowanceHelp(proposeAllowance(rows, asset).total)} error={errors.allowance}>
            <TextInput inputMode="decimal" maxLength={40} value={answers.allowance} onChange={({ target }) => setAllowance(target.value)} />
          </Field>
        )}
        <Field optional label={texts.tell} help={texts.tellHelp} error={errors.tellUrl}>
          <TextInput mono inputMode="url" maxLength={2000} value={tellUrl} onChange={({ target }) => setTellUrl(target.value)} />
        </Field>
      </div>
    )
    return { fields, problem: errors.allowance ?? errors.tellUrl }
  }
  return (
    <AnswerScope key={String(loaded.request.url)} name={String(loaded.request.url)}>
      <ListStep
        text={loaded.text}
        found={found}
        catalogue={catalogue}
        blockedReason={blockedReason}
        askAbout={askAbout}
        onClose={onClose}
        onConfirm={(result, rows) => {
          onClose()
          open(finishPayments(confirmList(graph, found, catalogue, result, loaded.request).graph, answersFor(rows)))
          toast.ok(texts.added, { text: texts.next })
        }}
      />
    </AnswerScope>
  )
}
