import { describe, expect, it } from 'vitest';
import { deviceName, isApple, isInAppBrowser, makeOf, withoutPush } from '../../lib/browser/agent';
import { codeOf, tidy } from './code';

const chrome = 'Mozilla/5.0 (Linux; Android 14; Pixel 8) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/126.0.0.0 Mobile Safari/537.36';
const iphone = 'Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/17.5 Mobile/15E148 Safari/604.1';

describe('browser detection', () => {
  it('offers no push app to an iPhone or HarmonyOS NEXT, but to earlier HarmonyOS', () => {
    const next = 'Mozilla/5.0 (Phone; OpenHarmony 5.0) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/114.0.0.0 Safari/537.36 ArkWeb/4.1.6.1 Mobile';
    const earlier = chrome.replace('Pixel 8', 'HarmonyOS; NOH-AN00; HMSCore 6.13');
    expect([iphone, next, earlier, chrome].map((a) => withoutPush(a, 5))).toEqual(['apple', 'harmony', undefined, undefined]);
  });

  it('guesses the make from the browser or the model', () => {
    const models = ['HarmonyOS; NOH-AN00', 'Redmi Note 12', 'RMX3700', 'V2309A', 'K'].map((m) => chrome.replace('Pixel 8', m));
    expect(models.map((a) => makeOf(a))).toEqual(['huawei', 'xiaomi', 'oppo', 'vivo', 'other']);
    expect(['HonorBrowser/3', 'XiaoMi/MiuiBrowser/18', 'HeyTapBrowser/40', 'VivoBrowser/20'].map((b) => makeOf(`${chrome} ${b}`))).toEqual(['huawei', 'xiaomi', 'oppo', 'vivo']);
  });

  it('recognises in-app browsers such as that of WeChat', () => {
    expect(isInAppBrowser(`${chrome} MMWEBID/1 MicroMessenger/8.0.50`)).toBe(true);
    expect(isInAppBrowser(`${chrome} DingTalk/7.0`)).toBe(true);
    expect([chrome, iphone, `${chrome} MQQBrowser/15.0`].some((a) => isInAppBrowser(a))).toBe(false);
  });

  it('names the device so that its owner recognises it', () => {
    expect(deviceName(chrome)).toBe('Android · Chrome');
    expect(deviceName(iphone)).toBe('iPhone · Safari');
  });

  it('recognises an iPad that identifies as a Mac by its touch points', () => {
    expect(isApple('Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7)', 5)).toBe(true);
    expect(isApple('Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7)', 0)).toBe(false);
  });
});

describe('an invitation code', () => {
  it('is normalised from what people type', () => {
    expect(['12345678', '1234-5678', '１２３４ ５６７８', '12345'].map(tidy)).toEqual(['1234 5678', '1234 5678', '1234 5678', '1234 5']);
  });

  it('is read from the fragment and has only letters and digits', () => {
    expect(codeOf('#K2MM2JK6RSOKLZY4R7B5K5EZBR')).toBe('K2MM2JK6RSOKLZY4R7B5K5EZBR');
    expect([codeOf(''), codeOf('#top'), codeOf('#<script>alert(1)')]).toEqual(['', '', '']);
  });
});
