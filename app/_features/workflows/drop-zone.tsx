'use client'
import { type DragEvent, type ReactNode, useState } from 'react'
import { cx } from '@/app/_ui/cx'
import { workflowTexts } from './texts'

const hasFiles = (event: DragEvent) => event.dataTransfer.types.includes('Files')

/** Accepts a graph file that is dropped anywhere on the page. */
export function DropZone({ onFile, children }: { onFile: (file: File) => void; children: ReactNode }) {
  const [isDragOver, setDragOver] = useState(false)
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: dropping is a shortcut for the field’s file button, which a keyboard reaches
    <div
      className={cx('flex flex-1 flex-col', isDragOver && 'bg-accent-soft')}
      onDragOver={(event) => {
        if (!hasFiles(event)) return
        event.preventDefault()
        setDragOver(true)
      }}
      onDragLeave={() => setDragOver(false)}
      onDrop={(event) => {
        if (!hasFiles(event)) return
        event.preventDefault()
        setDragOver(false)
        const [file] = event.dataTransfer.files
        if (file) onFile(file)
      }}
    >
      {children}
      {isDragOver && (
        <p role="status" className="fixed inset-x-0 bottom-6 text-center font-medium text-accent text-sm">
          {workflowTexts.import.drop}
        </p>
      )}
    </div>
  )
}
