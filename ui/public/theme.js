// Marks a page light or dark before its styles apply. For the oldest browsers; the security policy allows no inline script.
(function () {
  'use strict';

  var key = 'hive.theme';
  var root = document.documentElement;
  var dark = window.matchMedia('(prefers-color-scheme: dark)');
  var begins = root.dataset.theme || 'device';

  function kept() {
    try {
      return window.localStorage.getItem(key);
    } catch {
      return null; // a private window
    }
  }

  function show(choice) {
    root.dataset.themeChoice = ['light', 'dark', 'device'].indexOf(choice) < 0 ? begins : choice;
    root.dataset.theme = root.dataset.themeChoice === 'device' ? (dark.matches ? 'dark' : 'light') : root.dataset.themeChoice;
  }

  function choose(choice) {
    try {
      window.localStorage.setItem(key, choice);
    } catch {
      // It holds until the page is left.
    }
    show(choice);
  }

  show(kept());
  dark.addEventListener('change', function () {
    show(root.dataset.themeChoice);
  });
  window.addEventListener('storage', function (e) {
    if (e.key === key) show(e.newValue);
  });
  // The screens' own switch, and the one of the plain pages.
  window.addEventListener('hive-theme', function (e) {
    choose(e.detail);
  });
  document.addEventListener('DOMContentLoaded', function () {
    var list = document.querySelector('select.theme');
    if (!list) return;
    list.value = root.dataset.themeChoice;
    list.hidden = false;
    list.addEventListener('change', function () {
      choose(list.value);
    });
  });
})();
