'use client'
import { useMemo } from 'react'
import { compile, type Graph } from '@/engine/core'
import { builtIns } from './built-ins'
import { PlainKeyWarning } from './plain-key-warning'

/** Warns if a brick file contains a key in plain text. */
export function FileKeyWarning({ file }: { file: Graph }) {
  const { diagnostics } = useMemo(() => compile(file, builtIns), [file])
  return <PlainKeyWarning diagnostics={diagnostics} />
}
