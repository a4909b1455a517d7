'use client'
import { routes } from '@/app/_client/api'
import { FormDialog } from '@/app/_client/form-dialog'
import { QueryView } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import { StoredCalls } from '@/app/_features/approvals/stored-calls'
import type { OpenItem } from '@/app/_schemas'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { openItemTexts } from './texts'

const texts = openItemTexts.retry

interface Props {
  deploymentId: string
  item: Pick<OpenItem, 'runId' | 'slot' | 'needsDeclaration'>
  onSign: () => void
  onClose: () => void
}

/** Shows the stored values of a call before its owner has them signed again. The wallet’s text names only the run and the slot. */
export function SignAgainDialog({ deploymentId, item: { runId, slot, needsDeclaration }, onSign, onClose }: Props) {
  const query = useQuery(routes.previewRetry, { params: { id: deploymentId }, query: { runId, slot } })
  const { title, text, submit } = needsDeclaration ? texts.unpaid : texts.stored
  return (
    <FormDialog
      title={title}
      text={text}
      mutation={{ busy: false }}
      submit={{ label: submit, disabled: query.state !== 'ready' }}
      onSubmit={onSign}
      onClose={onClose}
    >
      <QueryView query={query} failed={texts.stored.failed} loading={<SkeletonRows rows={2} />}>
        {({ readsAgain, calls }) =>
          readsAgain ? <p className="text-sm">{openItemTexts.readAgain.text}</p> : <StoredCalls calls={calls} />
        }
      </QueryView>
      {needsDeclaration && <p className="text-sm text-warn">{texts.unpaid.warning}</p>}
    </FormDialog>
  )
}
