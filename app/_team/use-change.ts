'use client'
import { useState } from 'react'
import { type Problem, toProblem } from '../_client/api'
import { refreshQueries } from '../_client/use-query'
import { toast } from '../_ui/toast'
import { teamTexts } from './texts'

/** Makes a change, and has the page read again what it shows. A refusal is a toast, or with `inPlace` the `problem` to show. */
export function useChange({ inPlace = false } = {}) {
  const [busy, setBusy] = useState(false)
  const [problem, setProblem] = useState<Problem>()
  async function change(work: () => Promise<unknown>) {
    setBusy(true)
    setProblem(undefined)
    try {
      await work()
    } catch (error) {
      const found = toProblem(error)
      if (inPlace) setProblem(found)
      else toast.bad(teamTexts.notDone, { text: `${found.detail} ${found.remedy}` })
    }
    await Promise.all(['session', 'members', 'passes', 'workflows'].map(refreshQueries))
    setBusy(false)
  }
  return { busy, problem, change: (work: () => Promise<unknown>) => void change(work) }
}
