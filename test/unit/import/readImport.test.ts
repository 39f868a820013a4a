import { afterEach, expect, it, vi } from 'vitest'
import { importWords } from '../../../client/features/import/messages.ts'
import { readImportSource } from '../../../client/features/import/readImportSource.ts'

// The UI language is read from localStorage.
vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'zh-Hans' }))

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it('[R8] an import that times out is stopped and reported as too-much', async () => {
  vi.useFakeTimers()
  const terminate = vi.fn<() => void>()
  vi.stubGlobal(
    'Worker',
    class extends EventTarget {
      terminate = terminate
      postMessage = vi.fn<() => void>()
    },
  )
  const source = { kind: 'file', file: 'plan.docx', bytes: new Uint8Array(1), withoutClutter: false } as const
  const reading = readImportSource(source, new AbortController().signal)
  await vi.advanceTimersByTimeAsync(60_000)
  expect(await reading).toEqual({ ok: false, why: 'too-much' })
  expect(terminate).toHaveBeenCalledOnce()
})

it('reports progress, and ends the worker when stopped', async () => {
  const terminate = vi.fn<() => void>()
  vi.stubGlobal(
    'Worker',
    class extends EventTarget {
      terminate = terminate
      postMessage = (): boolean => this.dispatchEvent(new MessageEvent('message', { data: 'opened' }))
    },
  )
  const abort = new AbortController()
  const source = { kind: 'file', file: 'plan.xlsx', bytes: new Uint8Array(1), withoutClutter: false } as const
  await expect(readImportSource(source, abort.signal, () => abort.abort())).rejects.toThrow('aborted')
  expect(terminate).toHaveBeenCalledOnce()
})

it('the summary omits zero counts', () => {
  expect(importWords['zh-Hans'].summary(10, 0, 17)).toBe('识别到 10 节、17 项工作')
  expect(importWords['zh-Hant'].summary(0, 15, 0)).toBe('辨識到 15 項目標')
  expect(importWords.en.summary(3, 1, 2)).toBe('Recognised 3 sections, 1 goal and 2 tasks')
})
