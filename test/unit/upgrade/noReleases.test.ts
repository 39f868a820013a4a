/** Only shared/upgrade and server/store know what a release wrote. See docs/develop/old-data.md. */
import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { source } from '../../harness/programs.ts'

const HOMES = /^(?:shared\/upgrade|server\/store)\//u

/** 0.5 is also a number, so it counts only beside words that make it a release. */
const NAMES_RELEASE = [
  /\b(?:releases?|versions?|pages? of|since|kept from) (?:up to |before |from |of )?0\.[1-9]\b(?!\d)/iu,
  /(?<![\d.])0\.[1-9](?:'s|’s| or (?:earlier|later)| (?:and|to) 0\.\d\b| (?:froze|stored|wrote|read|did|had|closed|adopted|printed)\b)/u,
  /\b(?:earlier|older|old|previous|former) releases?\b|\bthose releases\b|\breleases (?:have|had|did)\b/iu,
  /\breleased (?:version|page|program|client|script|plan|reader|address|correction|name|schema|one)/iu,
  /\b(?:14b10f7|38e9a3d|a793e3d|e98e80d|087eeb9|b4ee23c|4cc5ad1|2ca0a5b|c2f5698)/iu,
]

/** The reader's `reading` of a line is an object, and is never compared with a number or a constant. */
const COMPARES_READING = [
  /\breading(?: \?\? \d+\))? (?:[<>]=?|[!=]==) (?:\d|[A-Z_]{4,})/u,
  /\bREADING (?:[<>]=?|[!=]==) | (?:[<>]=?|[!=]==) READING\b/u,
]

test('no other file names a release or compares a reading', () => {
  const files = globSync('{client,server,shared}/**/*.{ts,tsx,js,css}', { cwd: source('.') })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => !HOMES.test(file))
  expect(files).toContain('shared/record/events.ts')
  const found = files.flatMap((file) =>
    readFileSync(source(file), 'utf8')
      .split('\n')
      .flatMap((line, at) =>
        [...NAMES_RELEASE, ...COMPARES_READING].some((pattern) => pattern.test(line))
          ? `${file}:${at + 1}: ${line.trim()}`
          : [],
      ),
  )
  expect(found).toEqual([])
})
