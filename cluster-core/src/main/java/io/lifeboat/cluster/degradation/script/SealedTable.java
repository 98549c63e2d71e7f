package io.lifeboat.cluster.degradation.script;

import java.util.List;
import java.util.stream.Stream;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;

/**
 * A read-only Lua table. Reading a missing field is a fault instead of nil: its name is misspelt,
 * or policies may not use it.
 */
class SealedTable extends LuaTable {
  private final String name;
  private boolean sealed;

  SealedTable(String name) {
    this.name = name;
  }

  /** Sets a value while the table is built. */
  final void put(String name, LuaValue value) {
    rawset(LuaValue.valueOf(name), value);
  }

  final void seal() {
    sealed = true;
  }

  final List<String> names() {
    return Stream.of(keys()).map(LuaValue::tojstring).toList();
  }

  @Override
  public LuaValue get(LuaValue key) {
    LuaValue value = super.get(key);
    if (value.isnil()) {
      throw new LuaError(name + " has no '" + key.tojstring() + "'");
    }
    return value;
  }

  private void requireUnsealed() {
    if (sealed) {
      throw new LuaError("attempt to change a read-only table");
    }
  }

  @Override
  public void rawset(LuaValue key, LuaValue value) {
    requireUnsealed();
    super.rawset(key, value);
  }

  @Override
  public void rawset(int key, LuaValue value) {
    requireUnsealed();
    super.rawset(key, value);
  }

  @Override
  public void set(LuaValue key, LuaValue value) {
    requireUnsealed();
    super.set(key, value);
  }

  @Override
  public void set(int key, LuaValue value) {
    requireUnsealed();
    super.set(key, value);
  }

  @Override
  public void hashset(LuaValue key, LuaValue value) {
    requireUnsealed();
    super.hashset(key, value);
  }

  @Override
  public LuaValue remove(int position) {
    requireUnsealed();
    return super.remove(position);
  }

  @Override
  public void insert(int position, LuaValue value) {
    requireUnsealed();
    super.insert(position, value);
  }

  @Override
  public void sort(LuaValue comparator) {
    requireUnsealed();
    super.sort(comparator);
  }

  @Override
  public void presize(int size) {
    requireUnsealed();
    super.presize(size);
  }

  @Override
  public LuaValue setmetatable(LuaValue metatable) {
    requireUnsealed();
    return super.setmetatable(metatable);
  }
}
