'use client'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { toastProblem, useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import type { NodeOperator } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Dialog } from '@/app/_ui/overlays/dialog'
import { operatorsTexts } from './texts'

const texts = operatorsTexts.ban

/** Bans a node after a confirmation, or lifts its ban. */
export function BanButton({ name, address, bannedMs }: Pick<NodeOperator, 'name' | 'address' | 'bannedMs'>) {
  const [isAsking, setAsking] = useState(false)
  const { run, busy } = useMutation(
    async (isBanned: boolean) => {
      const call = { params: { address } }
      await (isBanned ? callApi(routes.banOperator, call) : callApi(routes.unbanOperator, call))
      setAsking(false)
    },
    { onError: toastProblem(texts.failed), onSettled: () => refreshQueries('operators') },
  )
  return (
    <>
      <Button busy={busy} onClick={() => (bannedMs ? run(false) : setAsking(true))}>
        {bannedMs ? texts.lift : texts.button}
      </Button>
      <Dialog
        open={isAsking}
        onOpenChange={setAsking}
        danger
        title={texts.title(name)}
        text={texts.text}
        confirm={texts.button}
        busy={busy}
        onConfirm={() => run(true)}
      />
    </>
  )
}
