'use client'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { FormDialog } from '@/app/_client/form-dialog'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import { draftOfConsumer, readConsumer } from '@/app/_editor/deploy/consumer/consumer-draft'
import { ConsumerFields } from '@/app/_editor/deploy/consumer/consumer-fields'
import { consumerTexts as texts } from '@/app/_editor/deploy/consumer/texts'
import type { Deployment } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'

type Props = { deployment: Pick<Deployment, 'id' | 'consumer'> }

/** Records or changes what reads a running deployment’s feeds. That needs no signature. */
export function ConsumerButton({ deployment }: Props) {
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <Button size="sm" onClick={() => setOpen(true)}>
        {deployment.consumer ? texts.change : texts.answer}
      </Button>
      {isOpen && <ConsumerDialog deployment={deployment} onClose={() => setOpen(false)} />}
    </>
  )
}

function ConsumerDialog({ deployment, onClose }: Props & { onClose: () => void }) {
  const [draft, setDraft] = useState(deployment.consumer && draftOfConsumer(deployment.consumer))
  const { consumer = null, error } = readConsumer(draft)
  const mutation = useMutation(() => callApi(routes.setConsumer, { params: { id: deployment.id }, body: { consumer } }).then(onClose), {
    onSettled: () => refreshQueries('deployments'),
  })
  return (
    <FormDialog
      title={texts.title}
      mutation={mutation}
      failed={texts.notSaved}
      submit={{ label: texts.save, disabledReason: draft ? error : texts.unanswered }}
      onSubmit={() => consumer && mutation.run()}
      onClose={onClose}
    >
      <ConsumerFields draft={draft} onChange={setDraft} />
    </FormDialog>
  )
}
