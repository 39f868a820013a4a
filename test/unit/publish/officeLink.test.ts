import { expect, test } from 'vitest'
import { isOfficeLink, withReach } from '#shared/documents/papers/officeLink.ts'

test.each([
  ['http://192.168.1.20:8440/join#secret', true],
  ['https://10.0.0.5/public/a/b', true],
  ['http://172.16.0.1', true],
  ['http://[fd00::1]:8440/', true],
  ['http://GONGHUI-PC:8440/', true],
  ['http://gonghui.local/', true],
  ['http://172.32.0.1/', false],
  ['https://10.0.0.5.example.org/', false],
  ['https://gongni.example.org/?from=a.local', false],
  ['http://localhost:8440/', false],
  ['http://127.0.0.1:8440/', false],
  ['', false],
])('%s opens only in the office: %s', (link, expected) => {
  expect(isOfficeLink(link)).toBe(expected)
})

test('a message says where its link opens only if that is limited', () => {
  expect(withReach('请看', 'http://192.168.1.20/', 'zh-Hans')).toMatch(/^请看\n请连上单位的网络/u)
  expect(withReach('请看', 'https://gongni.example.org/', 'zh-Hans')).toBe('请看')
})
