import { expect, test } from 'vitest'
import { pasteFixtures } from '../fixtures/paste.ts'
import { sampled } from '../harness/cases.ts'
import { mountPath } from './harness/mount.ts'

const HTML_CASES = sampled(90, 2_000)
const TEXT_CASES = sampled(30, 700)
const WORD_CASES = sampled(50, 600)

// A pattern that backtracks takes minutes, and runs into the test's timeout.
test(`[P7][T13] ${HTML_CASES} mutations of pasted HTML and ${TEXT_CASES} of text neither crash nor hang`, async () => {
  const { page } = await mountPath('/')
  const sources = pasteFixtures().map(({ html, plain }) => ({ html, plain }))
  const failures = await page.evaluate(
    async ({ sources, htmlCases, textCases }) => {
      const reader = await window.harness.pasteReader()
      const failures: string[] = []
      let state = 20261121
      const below = (count: number): number => {
        // xorshift32: the same cases in every run.
        state ^= state << 13
        state ^= state >>> 17
        state ^= state << 5
        return (state >>> 0) % count
      }
      const pieces = (
        '<table>|</table>|<tr>|<td rowspan=99999>|<td colspan=-1>|<ol start=1e9>|<li value=x>|</p>|<svg>|<math>|<pre>|' +
        '<h1>|<br>|<!--|-->|<![if !x]>|</div>|<span style="mso-list:Ignore">|</span>|&nbsp;|&#0;|\ud800|\u0000|三月份：|' +
        '一、|（一）|1.|10000000000000|每周|至少|，，，，，，|<template>|<style>|</style>|<select>|<frameset>|<plaintext>'
      ).split('|')
      const mutate = (source: string): string => {
        let text = source
        for (let count = 1 + below(8); count > 0; count--) {
          const from = below(text.length + 1)
          const to = from + below(60)
          const piece = pieces[below(pieces.length)] ?? ''
          const copied = text.slice(below(text.length + 1)).slice(0, below(400))
          const inserted = [piece, '', copied, piece.repeat(1 + below(50))][below(4)] ?? ''
          text = text.slice(0, from) + inserted + text.slice(to)
        }
        return text
      }
      const attempt = (name: string, work: () => { blocks: unknown[] }): void => {
        try {
          work()
        } catch (cause) {
          failures.push(`${name}: ${String(cause)}`)
        }
      }
      for (let index = 0; index < htmlCases; index++) {
        const { html = '', plain = '' } = sources[index % sources.length] ?? {}
        const mutated = mutate(html)
        attempt(`html ${index}`, () => reader.readHtml(mutated, plain))
      }
      for (let index = 0; index < textCases; index++) {
        const { plain = '' } = sources.find((one) => one.plain !== '') ?? {}
        const mutated = mutate(plain)
        attempt(`text ${index}`, () => reader.readPastedText(mutated))
      }
      return failures
    },
    { sources, htmlCases: HTML_CASES, textCases: TEXT_CASES },
  )
  expect(failures).toEqual([])
})

test(`[T13] ${WORD_CASES} random HTML pages lose no visible word`, async () => {
  const { page } = await mountPath('/')
  const { lost, seen } = await page.evaluate(async (cases) => {
    const reader = await window.harness.pasteReader()
    let state = 20261121
    const below = (count: number): number => {
      state ^= state << 13
      state ^= state >>> 17
      state ^= state << 5
      return (state >>> 0) % count
    }
    const lost: string[] = []
    let seen = 0
    for (let index = 0; index < cases; index++) {
      const { html, words } = reader.visibleHtml(below)
      const read = reader.readHtml(html, '')
      const kept = read.blocks
        .map(({ monthHeading, number, text }) => `${monthHeading ?? ''}${number ?? ''}${text}`)
        .join('\n')
      seen += words.length
      for (const word of words) if (!kept.includes(word)) lost.push(`${word} of ${html}`)
    }
    return { lost: lost.slice(0, 3), seen }
  }, WORD_CASES)
  expect(lost).toEqual([])
  expect(seen).toBeGreaterThan(5 * WORD_CASES)
})
