'use client'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { refreshQueries } from '@/app/_client/use-query'
import { useOwnerAct } from '@/app/_features/wallet/use-owner-act'
import type { Deployment, OpenItem, OpenItemList } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { formatUtc } from '@/app/_ui/format'
import { Dialog } from '@/app/_ui/overlays/dialog'
import { useNow } from '@/app/_ui/use-now'
import { openItemTexts } from './texts'

const texts = openItemTexts.dismiss

type Owned = { deployment: Pick<Deployment, 'id' | 'owner'> }

/** What the owner is asked to confirm, and the request that follows. */
interface Question {
  title: string
  text: string
  body: { runId: string; slot: number } | Pick<OpenItemList, 'openedUntilMs' | 'total'>
}

/** Dismisses one open item. */
export function DismissOneButton({ deployment, item: { runId, runNumber, slot, validUntilMs } }: Owned & { item: OpenItem }) {
  const nowMs = useNow() ?? 0
  const text =
    validUntilMs !== null && nowMs <= validUntilMs ? `${texts.oneText} ${texts.stillValid(formatUtc(validUntilMs))}` : texts.oneText
  return (
    <DismissButton deployment={deployment} label={texts.one} question={{ title: texts.oneTitle(runNumber), text, body: { runId, slot } }} />
  )
}

/** Dismisses the item about a recovered deployment’s settings, which is the only one of its run. */
export function DismissSettingsButton({ deployment, runId }: Owned & { runId: string }) {
  const question = { title: texts.settingsTitle, text: texts.settingsText, body: { runId, slot: -1 } }
  return <DismissButton deployment={deployment} label={texts.one} question={question} />
}

/** Dismisses the items that `list` counts. */
export function DismissAllButton({ deployment, list: { openedUntilMs, total } }: Owned & { list: OpenItemList }) {
  const question = { title: texts.allTitle(total), text: texts.allText, body: { openedUntilMs, total } }
  return <DismissButton deployment={deployment} label={texts.all} question={question} />
}

function DismissButton({ deployment: { id, owner }, label, question }: Owned & { label: string; question: Question }) {
  // The list is refreshed behind the dialog, so the question is kept as it was when the dialog opened.
  const [asked, setAsked] = useState<Question>()
  const { title, text, body } = asked ?? question
  const dismiss = () => callApi(routes.dismissOpenItems, { params: { id }, body }).finally(() => void refreshQueries('deployments'))
  const { onClick, ...state } = useOwnerAct(owner, dismiss, texts)
  return (
    <>
      <Button size="sm" {...state} onClick={() => setAsked(question)}>
        {label}
      </Button>
      <Dialog
        open={asked !== undefined}
        onOpenChange={() => setAsked(undefined)}
        danger
        title={title}
        text={text}
        confirm={label}
        onConfirm={onClick}
      />
    </>
  )
}
