@param String groups
@param boolean administrator
<label>Groups (comma-separated)
<input name="groups" value="${groups}" maxlength="2000" autocomplete="off" autocapitalize="none" spellcheck="false"></label>
<label class="check"><input type="checkbox" name="administrator" value="yes" checked="${administrator}"> Administrator: full access to all images</label>
