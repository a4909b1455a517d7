'use client'
import { Trash2 } from 'lucide-react'
import { useState } from 'react'
import { callApi, routes, toProblem } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { refreshQueries, useQuery } from '@/app/_client/use-query'
import { Button } from '@/app/_ui/controls/button'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { TextLink } from '@/app/_ui/controls/text-link'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { Card } from '@/app/_ui/layout/card'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { toast } from '@/app/_ui/overlays/toast'
import { modelTexts as texts } from './model-texts'

const ModelDialog = lazyComponent(() => import('./model-dialog').then(({ ModelDialog }) => ModelDialog), { rare: true })

async function forget() {
  await callApi(routes.deleteModel, {}).catch((error: unknown) => toast.bad(texts.forgetFailed, { text: toProblem(error).detail }))
  await refreshQueries('model')
}

/** The language model that helps to draft workflows from sentences. */
export function ModelCard() {
  const query = useQuery(routes.getModel, {})
  const [isOpen, setOpen] = useState(false)
  return (
    <Card title={texts.title}>
      <p className="mb-3 text-ink-2 text-xs">
        {texts.lead}{' '}
        <TextLink href="/docs/drafting#optional-language-model-llm" className="underline">
          {texts.manual}
        </TextLink>
      </p>
      <QueryView query={query} failed={texts.failed} loading={<SkeletonRows rows={1} />}>
        {({ endpoint }) => (
          <div className="flex flex-wrap items-center gap-2">
            {endpoint && <p className="min-w-0 grow break-all font-mono text-xs">{`${endpoint.model} · ${endpoint.url}`}</p>}
            <Button onClick={() => setOpen(true)}>{endpoint ? texts.change : texts.choose}</Button>
            {endpoint && <IconButton label={texts.forget} icon={<Trash2 size={14} aria-hidden="true" />} onClick={() => void forget()} />}
            {isOpen && <ModelDialog savedModel={endpoint} onClose={() => setOpen(false)} />}
          </div>
        )}
      </QueryView>
    </Card>
  )
}
