'use client'
import { useEffect, useState } from 'react'
import { dryRunPanelTexts } from '../texts/dry-run-panels'

/** How long a dry run has been under way, in tenths of a second. */
export function Elapsed({ sinceMs }: { sinceMs: number }) {
  const [nowMs, setNowMs] = useState(sinceMs)
  useEffect(() => {
    const timer = setInterval(() => setNowMs(Date.now()), 100)
    return () => clearInterval(timer)
  }, [])
  return <span className="figures">{dryRunPanelTexts.elapsed((Math.max(0, nowMs - sinceMs) / 1000).toFixed(1))}</span>
}
