import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { addTraditional } from '../../../server/build/traditional.ts'

const build = (all: string) =>
  runInNewContext(addTraditional(`messages(${all})`, 'messages.ts'), { messages: (same: unknown) => same })

test('Traditional Chinese uses the glossary, longest term first, and leaves the other languages alone', () => {
  const all = build(`{ 'zh-Hans': { save: '保存到“社区项目”文件夹' }, en: { save: 'Save to “Projects”' } }`)
  expect(all['zh-Hant'].save).toBe('儲存到「社區項目」資料夾')
  expect(all['zh-Hans'].save).toBe('保存到“社区项目”文件夹')
  expect(all.en.save).toBe('Save to “Projects”')
})

test('a name that is passed to a message stays as it was typed', () => {
  const all = build("{ 'zh-Hans': { left: (name) => `${name}已退出登录` } }")
  expect(all['zh-Hant'].left('钟发')).toBe('钟发已登出')
})

test('an override replaces only its own entry, at any depth', () => {
  const all = build(`{
    'zh-Hans': { menu: { open: '打开', close: '关闭' }, print: '打印' },
    'zh-Hant': { menu: { close: '結束' } },
  }`)
  expect(all['zh-Hant']).toEqual({ menu: { open: '開啟', close: '結束' }, print: '列印' })
})

test('a spread, whose strings are elsewhere, fails the build', () => {
  expect(() => build(`{ 'zh-Hans': { ...common, ok: '确定' } }`)).toThrow(/spread/u)
  expect(() => build(`{ 'zh-Hans': common }`)).toThrow(/zh-Hans/u)
})
