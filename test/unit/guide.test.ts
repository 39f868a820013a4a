import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { HELP_TOPICS } from '../../client/ui/helpTopics.ts'
import { englishGuide, standaloneGuide } from '../../server/build/guide.ts'

const page = standaloneGuide()
const all = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, one = '']) => one)

test('every name that the guide sets in bold is a whole message of the client', () => {
  const files = globSync(join(import.meta.dirname, '../../client/**/*.{ts,tsx}'))
  const labels = new Set(
    files
      .flatMap((file) => all(readFileSync(file, 'utf8'), /'zh-Hans': (\{.*?)\b(?:zh-Hant'|en): /gsu))
      .flatMap((messages) => all(messages, /'([^'\n]*)'/gu)),
  )
  const names = all(page, /<strong>(.*?)<\/strong>/gu)
  expect(names).toContain('提交表决')
  expect(names.filter((name) => !labels.has(name))).toEqual([])
  expect(page.slice(page.indexOf('<main>'))).not.toContain('**')
})

test('every link from a screen, from the guide itself or to a released heading has one anchor', () => {
  const ids = all(page, / id="(.*?)"/gu)
  const released = '导入计划 邀请同事 写正文 征求意见 开会表决 公示和材料 执行和总结 上级工会 其他 评论 修订'
  const links = [
    ...Object.values(HELP_TOPICS),
    ...all(page, / href="#?(.*?)"/gu).map(decodeURI),
    ...released.split(' '),
  ]
  expect(links.filter((link) => ids.filter((id) => id === link).length !== 1)).toEqual([])
})

test('the English pages have one anchor for each help topic and each of their own links', () => {
  const english = englishGuide()
  expect(english).toContain('“Vote online by name”')
  const ids = all(english, / id="(.*?)"/gu)
  const links = [
    ...Object.keys(HELP_TOPICS),
    ...all(english, / href="(?!https?:|\/")#?(.*?)"/gu).map(decodeURI),
  ]
  expect(links.filter((link) => ids.filter((id) => id === link).length !== 1)).toEqual([])
})
